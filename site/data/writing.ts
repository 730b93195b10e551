import { type CollectionEntry, getCollection } from "astro:content";
import { type Language, languageOf, languages } from "../i18n/language.ts";
import { withFigures } from "./figures-in-text.ts";

/** An entry of `content/`, whose id is `<language>/<slug>`. */
export type Post = CollectionEntry<"posts">;
export type Note = CollectionEntry<"notes">;

/** Returns the articles of a language, newest first, and in reading order within a date. */
export async function postsIn(language: Language): Promise<readonly Post[]> {
  const posts = await getCollection("posts", ({ id }) => id.startsWith(`${language}/`));
  return posts
    .map(withFigureValues)
    .toSorted((a, b) => compare(b.data.date, a.data.date) || inDay(a, b));
}

/** Returns a post's title for use away from its page: with its subject, if it has one. */
export function titleWithSubject({ id, data: { subject, title } }: Post): string {
  if (subject === undefined) return title;
  return `${subject}${id.startsWith("ja/") ? "：" : ": "}${title}`;
}

/** Returns the articles before and after one, in the order in which they are read. */
export function neighboursOf(post: Post, posts: readonly Post[]) {
  const read = posts.toSorted((a, b) => compare(a.data.date, b.data.date) || inDay(a, b));
  const here = read.findIndex(({ id }) => id === post.id);
  return { before: read[here - 1], after: read[here + 1] };
}

function inDay(a: Post, b: Post): number {
  return a.data.order - b.data.order || compare(a.id, b.id);
}

/** Fills the figures into an entry's title, description and standfirst. */
export function withFigureValues<Entry extends Post | Note>(entry: Entry): Entry {
  const { figures, title, description, standfirst } = entry.data;
  const language = languageOf(entry.id.slice(0, entry.id.indexOf("/")));
  const text = (it: string) => withFigures(it, figures, { language, where: `${entry.id}.mdx` });
  const data = { title: text(title), description: text(description), standfirst: text(standfirst) };
  return { ...entry, data: { ...entry.data, ...data } };
}

/** The folder of pages that a kind of note has. */
const noteFolders = { demo: "demos", design: "notes" } as const;

export type NoteKind = keyof typeof noteFolders;

/** Returns notes of a kind in one language, in their order. */
export async function notesIn(language: Language, kind: NoteKind): Promise<readonly Note[]> {
  const notes = await getCollection(
    "notes",
    ({ id, data }) => id.startsWith(`${language}/`) && data.kind === kind,
  );
  return notes
    .map(withFigureValues)
    .toSorted((a, b) => a.data.order - b.data.order || compare(a.id, b.id));
}

/** Returns the titles of what is written, by the path of its page. */
export async function pageTitles(language: Language): Promise<ReadonlyMap<string, string>> {
  const posts = await postsIn(language);
  const notes = [...(await notesIn(language, "demo")), ...(await notesIn(language, "design"))];
  return new Map([
    ...posts.map((post) => [`blog/${slugOf(post)}`, titleWithSubject(post)] as const),
    ...notes.map((note) => [notePath(note), note.data.title] as const),
  ]);
}

/** Returns the path of a note's page, without the language. */
export function notePath(note: Note): string {
  return `${noteFolders[note.data.kind]}/${slugOf(note)}`;
}

/** Returns the routes of a kind of note, each with its note. Stops when a translation is missing. */
export async function notePaths(kind: NoteKind) {
  const notes = await getCollection("notes", ({ data }) => data.kind === kind);
  refuseUntranslated(notes);
  return notes.map((note) => ({
    params: { language: note.id.slice(0, note.id.indexOf("/")), slug: slugOf(note) },
    props: { note: withFigureValues(note) },
  }));
}

/** Returns the name that an entry shares with its translations. */
export function slugOf({ id }: { readonly id: string }): string {
  return id.slice(id.indexOf("/") + 1);
}

/**
 * Stops the build when an entry is missing in one of the languages: every page links to its
 * translation.
 */
export function refuseUntranslated(entries: readonly { readonly id: string }[]): void {
  const ids = new Set(entries.map(({ id }) => id));
  for (const entry of entries) {
    for (const language of languages) {
      const wanted = `${language}/${slugOf(entry)}`;
      if (!ids.has(wanted)) throw new Error(`${entry.id}.mdx has no translation ${wanted}.mdx`);
    }
  }
}

function compare(a: string, b: string): number {
  if (a === b) return 0;
  return a < b ? -1 : 1;
}
