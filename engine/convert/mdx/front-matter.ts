import { stringify as formatYaml } from "yaml";
import type { Range } from "../../markdown/markdown-layout.ts";
import { UnusableFileError } from "../../unusable-file.ts";
import { formatExcerpt, type Notes, wholePost } from "../notes.ts";
import { listHideFlags } from "../source/fastpages.ts";
import { type Fields, getFields, isOff, listTexts, parseFields } from "../source/fields.ts";
import { mergeLayers } from "../source/quarto-project.ts";
import type { Source } from "../source/source.ts";
import { inheritedOptions } from "./cell-options.ts";
import type { Context } from "./context.ts";
import { convertDate, findDateInNames } from "./dates.ts";

/** The fields in a post's own YAML blocks and fastpages header. */
type FrontMatter = { readonly fields: Fields; readonly places: ReadonlyMap<string, Range> };

const textFields = [
  "title",
  "subtitle",
  "description",
  "date",
  "author",
  "authors",
  "categories",
  "tags",
];

/** Throws `UnusableFileError`, because invalid front matter may be that of a draft. */
export function readFrontMatter(
  source: Source,
  blocks: readonly Range[],
  notes: Notes,
): FrontMatter {
  const fields: Record<string, unknown> = {};
  const places = new Map<string, Range>();
  for (const block of blocks) {
    const text = source.text.slice(block.start, block.end);
    const parsed = parseFields(text.slice(text.indexOf("\n"), text.lastIndexOf("\n")));
    if (!parsed.ok)
      throw new UnusableFileError(
        `${source.locate(block)}: the front matter is invalid (${formatExcerpt(parsed.error)}). Correct it. If it is prose, add a blank line after the first dashes.`,
      );
    const hiddenKeys = listHiddenKeys(block, source);
    const entries = Object.entries(parsed.value).filter(([key]) => !hiddenKeys.includes(key));
    Object.assign(fields, Object.fromEntries(entries));
    for (const [key] of entries) places.set(key, block);
    for (const { 0: field, 1: key = "", index } of text.matchAll(
      /^([\w-]+):.*(?:\n+(?: |- ).*)*/gm,
    ))
      if (!hiddenKeys.includes(key))
        places.set(key, { start: block.start + index, end: block.start + index + field.length });
  }
  // YAML wins over a fastpages header, and a later line of the header over an earlier one.
  for (const { key, value, place } of source.header.toReversed())
    if (places.has(key)) notes.addDropped(place, `the field ${key}, which is set twice`);
    else {
      fields[key] = value;
      places.set(key, place);
    }
  return { fields, places };
}

/**
 * The line `#hide` hides the text fields of its cell, unless it is a comment inside their YAML block. Other settings
 * stay, because they can hide code or the whole post.
 */
function listHiddenKeys(block: Range, { text, unshownCells }: Source): readonly string[] {
  const isHidden = unshownCells
    .filter(({ start, end }) => start <= block.start && block.start < end)
    .flatMap(({ start, end }) => [text.slice(start, block.start), text.slice(block.end, end)])
    .some((part) => listHideFlags(part, false).length > 0);
  return isHidden ? textFields : [];
}

/** Returns the front matter of the new post, with only the fields of the starter blog. `layers` includes the post's own. */
export function writeFrontMatter(
  own: FrontMatter,
  layers: readonly Fields[],
  context: Context,
): string {
  const { id, notes, project, source, state } = context;
  const settings = mergeLayers(layers);
  const locate = (key: string) => own.places.get(key) ?? wholePost;
  const getTexts = (key: string) =>
    listTexts(own.fields[key]).map((text) => convertText(text, locate(key), context));
  const title = getTexts("title").join(" ");
  if (title === "")
    notes.addTask(
      wholePost,
      "the post has no title, so it got its ID as one. Correct the front matter",
    );
  const [writtenDate] = listTexts(settings["date"]);
  const date = writtenDate
    ? convertDate(writtenDate)
    : findDateInNames([source.file, project.postDirectory]);
  if (date === undefined) {
    const problem = writtenDate
      ? `the date ${formatExcerpt(writtenDate)} is unclear`
      : "the post has no date";
    notes.addTask(locate("date"), `${problem}, which stops the build. Write "date: YYYY-MM-DD"`);
  }
  const draftReason = isOff(settings["draft"] ?? false)
    ? project.draftReason
    : "its settings say so";
  if (draftReason)
    notes.addTask(
      locate("draft"),
      `the post is a draft, because ${draftReason}. To publish it, delete "draft: true"`,
    );
  listDroppedFields(own, context);
  const authors = [settings["author"], settings["authors"]]
    .flat()
    .flatMap(getAuthorName)
    .map((name) => convertText(name, locate("author"), context));
  const categories = layers
    .flatMap((layer) => [layer["categories"], layer["tags"]].flatMap(listTexts))
    .filter(hasWord);
  const fields = {
    title: title || id,
    date: date ?? writtenDate,
    description: ["subtitle", "description"].flatMap(getTexts).join(" — ") || undefined,
    author: authors.length > 1 ? authors : authors[0],
    categories: categories.length > 0 ? [...new Set(categories)] : undefined,
    draft: draftReason ? true : undefined,
    receipt: state.hasCells ? id : undefined,
  };
  // Astro reads an unquoted date as a Date, even if it is a title.
  return `---\n${formatYaml(fields, { compat: "yaml-1.1", lineWidth: 0 })}---\n`;
}

/** Returns a title, description or name as one line. Quarto reads it as Markdown, and the starter blog as plain text. */
function convertText(text: string, place: Range, { notes }: Context): string {
  const visible = text.replaceAll(/<!--.*?(?:-->|$)/gs, "");
  if (visible !== text) notes.addDropped(place, "a comment");
  if (/([$*`])\S.*\1|\][({]|<\w|\{\{</.test(visible))
    notes.addTask(place, "the markup in this field is shown as typed. Write plain text");
  return visible.replaceAll(/\s+/g, " ").trim();
}

function getAuthorName(author: unknown): readonly string[] {
  const { name = author } = getFields(author);
  const { literal, given, family } = getFields(name);
  return listTexts(listTexts([name, literal, given, family]).join(" "));
}

function listDroppedFields({ fields, places }: FrontMatter, { notes }: Context): void {
  for (const [key, value] of Object.entries(fields)) {
    const place = places.get(key) ?? wholePost;
    const field = `the field ${formatExcerpt(key)}`;
    if (textFields.includes(key)) {
      const isWhole = [value]
        .flat()
        .every((each) => typeof each === "string" && (each === "" || hasWord(each)));
      if (!isWhole) notes.addDropped(place, `${field}, except any names in it`);
    } else if (key === "abstract")
      notes.addTask(place, `${field} is dropped. Write it in the prose`);
    else if (["execute", "format", "knitr"].includes(key))
      notes.addDropped(place, `${field}, except its defaults for cells`);
    else if (key !== "draft" && !inheritedOptions.includes(key)) notes.addDropped(place, field);
  }
}

function hasWord(text: string): boolean {
  return /[\p{L}\p{N}]/u.test(text);
}
