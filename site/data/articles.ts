import { type CollectionEntry, getCollection } from "astro:content";
import { type Language, languages, parseLanguage } from "../i18n/language.ts";
import { interpolateFigures } from "./figures-in-text.ts";

/** An entry of `content/`, whose id is `<language>/<slug>`. */
export type Post = CollectionEntry<"posts">;
export type Note = CollectionEntry<"notes">;

/** Returns the articles of a language, newest first, and in reading order within a date. */
export async function listPosts(language: Language): Promise<readonly Post[]> {
  const posts = await getCollection("posts", ({ id }) => id.startsWith(`${language}/`));
  return posts
    .map(resolveFigures)
    .toSorted((a, b) => compare(b.data.date, a.data.date) || compareWithinDay(a, b));
}

/** Returns a post's title for use away from its page: with its subject, if it has one. */
export function formatTitleWithSubject({ id, data: { subject, title } }: Post): string {
  if (subject === undefined) return title;
  return `${subject}${id.startsWith("ja/") ? "：" : ": "}${title}`;
}

/** Returns the articles before and after one, in the order in which they are read. */
export function findAdjacentPosts(post: Post, posts: readonly Post[]) {
  const sorted = posts.toSorted(
    (a, b) => compare(a.data.date, b.data.date) || compareWithinDay(a, b),
  );
  const index = sorted.findIndex(({ id }) => id === post.id);
  return { before: sorted[index - 1], after: sorted[index + 1] };
}

function compareWithinDay(a: Post, b: Post): number {
  return a.data.order - b.data.order || compare(a.id, b.id);
}

/** Fills the figures into an entry's title, description and standfirst. */
export function resolveFigures<Entry extends Post | Note>(entry: Entry): Entry {
  const { figures, title, description, standfirst } = entry.data;
  const language = parseLanguage(entry.id.slice(0, entry.id.indexOf("/")));
  const text = (it: string) =>
    interpolateFigures(it, figures, { language, where: `${entry.id}.mdx` });
  const data = { title: text(title), description: text(description), standfirst: text(standfirst) };
  return { ...entry, data: { ...entry.data, ...data } };
}

/** The URL directory for each kind of note. */
const noteDirectories = { demo: "demos", design: "notes" } as const;

export type NoteKind = keyof typeof noteDirectories;

/** Returns notes of a kind in one language, in their order. */
export async function listNotes(language: Language, kind: NoteKind): Promise<readonly Note[]> {
  const notes = await getCollection(
    "notes",
    ({ id, data }) => id.startsWith(`${language}/`) && data.kind === kind,
  );
  return notes
    .map(resolveFigures)
    .toSorted((a, b) => a.data.order - b.data.order || compare(a.id, b.id));
}

/** Returns the title of every post and note, keyed by the path of its page. */
export async function getPageTitles(language: Language): Promise<ReadonlyMap<string, string>> {
  const posts = await listPosts(language);
  const notes = [...(await listNotes(language, "demo")), ...(await listNotes(language, "design"))];
  return new Map([
    ...posts.map((post) => [`blog/${getSlug(post)}`, formatTitleWithSubject(post)] as const),
    ...notes.map((note) => [getNotePath(note), note.data.title] as const),
  ]);
}

/** Returns the path of a note's page, without the language. */
export function getNotePath(note: Note): string {
  return `${noteDirectories[note.data.kind]}/${getSlug(note)}`;
}

/** Returns the routes of a kind of note, each with its note. Stops when a translation is missing. */
export async function getNoteRoutes(kind: NoteKind) {
  const notes = await getCollection("notes", ({ data }) => data.kind === kind);
  assertTranslated(notes);
  return notes.map((note) => ({
    params: { language: note.id.slice(0, note.id.indexOf("/")), slug: getSlug(note) },
    props: { note: resolveFigures(note) },
  }));
}

/** Returns the name that an entry shares with its translations. */
export function getSlug({ id }: { readonly id: string }): string {
  return id.slice(id.indexOf("/") + 1);
}

/**
 * Stops the build when an entry is missing in one of the languages: every page links to its
 * translation.
 */
export function assertTranslated(entries: readonly { readonly id: string }[]): void {
  const ids = new Set(entries.map(({ id }) => id));
  for (const entry of entries) {
    for (const language of languages) {
      const translationId = `${language}/${getSlug(entry)}`;
      if (!ids.has(translationId))
        throw new Error(`${entry.id}.mdx has no translation ${translationId}.mdx`);
    }
  }
}

function compare(a: string, b: string): number {
  if (a === b) return 0;
  return a < b ? -1 : 1;
}
