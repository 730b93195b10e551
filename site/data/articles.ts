import { type CollectionEntry, getCollection } from "astro:content";
import { defaultLanguage, type Language, languages } from "@receipts/formats/site/languages.ts";
import { isTranslationCurrent } from "../docs/translation-status.ts";
import { locales } from "../i18n/en/locale.ts";
import { interpolateFigures, type TextPart } from "./figures-in-text.ts";
import { readRepositoryFile } from "./repository.ts";
import { getEntryLanguage, getSlug, selectTranslations } from "./translated-entries.ts";

/** An entry of `content/`, whose id is `<language>/<slug>`. */
export type Post = CollectionEntry<"posts"> & MarkedTexts;
export type Note = CollectionEntry<"notes"> & MarkedTexts;

type MarkedTexts = { readonly marked: Record<"title" | "standfirst", readonly TextPart[]> };

/** Returns the articles of a language, newest first, and in reading order within a date. */
export async function listPosts(language: Language): Promise<readonly Post[]> {
  const posts = selectTranslations(await getCollection("posts"), language);
  return posts
    .map(resolveFigures)
    .toSorted((a, b) => compareStrings(b.data.date, a.data.date) || compareWithinDay(a, b));
}

/** Returns a post's title for use outside its own page, prefixed with its subject if it has one. */
export function formatTitleWithSubject(post: Post): string {
  const { subject, title } = post.data;
  if (subject === undefined) return title;
  return `${subject}${locales[getEntryLanguage(post)].subjectSeparator}${title}`;
}

/** Returns whether an article is a translation whose original has changed since. */
export function isOutdatedTranslation(article: Post | Note): boolean {
  if (getEntryLanguage(article) === defaultLanguage) return false;
  const original = `content/${article.collection}/${defaultLanguage}/${getSlug(article)}.mdx`;
  return !isTranslationCurrent(article.body ?? "", readRepositoryFile(original) ?? "");
}

/** Returns the posts before and after this one, in reading order. */
export function findAdjacentPosts(post: Post, posts: readonly Post[]) {
  const sorted = posts.toSorted(
    (a, b) => compareStrings(a.data.date, b.data.date) || compareWithinDay(a, b),
  );
  const index = sorted.findIndex(({ id }) => id === post.id);
  return { before: sorted[index - 1], after: sorted[index + 1] };
}

function compareWithinDay(a: Post, b: Post): number {
  return a.data.order - b.data.order || compareStrings(getSlug(a), getSlug(b));
}

/**
 * Replaces the `{name}` placeholders in an entry's title, description and standfirst (its introduction) with values
 * from runs.
 */
function resolveFigures<Entry extends CollectionEntry<"posts" | "notes">>(
  entry: Entry,
): Entry & MarkedTexts {
  const { figures, title, description, standfirst } = entry.data;
  const language = getEntryLanguage(entry);
  const file = entry.filePath ?? entry.id;
  const lines = readRepositoryFile(file)?.split("\n") ?? [];
  const where = `${file}:${lines.findIndex((line) => line.startsWith("figures:")) + 1 || 1}`;
  const interpolate = (it: string) => interpolateFigures(it, figures, { language, where });
  const marked = { title: interpolate(title), standfirst: interpolate(standfirst) };
  const join = (parts: readonly TextPart[]) => parts.map(({ text }) => text).join("");
  const data = {
    title: join(marked.title),
    description: join(interpolate(description)),
    standfirst: join(marked.standfirst),
  };
  const resolved: Entry = { ...entry, data: { ...entry.data, ...data } };
  return { ...resolved, marked };
}

/** The URL directory for each kind of note. */
const noteDirectories = { demo: "demos", design: "notes" } as const;

export type NoteKind = keyof typeof noteDirectories;

/** Returns the notes of one kind in one language, sorted by their `order` field. */
export async function listNotes(language: Language, kind: NoteKind): Promise<readonly Note[]> {
  const notes = selectTranslations(await getCollection("notes"), language).filter(
    ({ data }) => data.kind === kind,
  );
  return notes
    .map(resolveFigures)
    .toSorted((a, b) => a.data.order - b.data.order || compareStrings(getSlug(a), getSlug(b)));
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
export function getNotePath(note: CollectionEntry<"notes">): string {
  return `${noteDirectories[note.data.kind]}/${getSlug(note)}`;
}

/** Returns the routes of a kind of note in every language, each with its note. */
export async function getNoteRoutes(kind: NoteKind) {
  const routes = languages.map(async (language) =>
    (await listNotes(language, kind)).map((note) => ({
      params: { language, slug: getSlug(note) },
      props: { note },
    })),
  );
  return (await Promise.all(routes)).flat();
}

/** Returns the routes of the posts in every language, each with its post. */
export async function getPostRoutes() {
  const routes = languages.map(async (language) =>
    (await listPosts(language)).map((post) => ({
      params: { language, slug: getSlug(post) },
      props: { post },
    })),
  );
  return (await Promise.all(routes)).flat();
}

function compareStrings(a: string, b: string): number {
  if (a === b) return 0;
  return a < b ? -1 : 1;
}
