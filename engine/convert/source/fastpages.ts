// The conventions of fastpages, a blog generator for Jupyter files.
import type { Range } from "../../markdown/markdown-layout.ts";
import { parseFields } from "./fields.ts";
import type { PlacedField } from "./source.ts";

type Line = Range & { readonly text: string };

export type Header = {
  /** The title, the summary and the settings, under Quarto's names. */
  readonly fields: readonly PlacedField[];
  /** The cell's other lines, which fastpages does not show. */
  readonly unshown: readonly Line[];
};

/** `#hide`, `# hide_input` or `#hide-output`, alone on any line. */
const flagLine = /^[^\S\n]*#[^\S\n]*(hide(?:[_-](?:input|output))?)[^\S\n]*$/gm;

/** `# Counting rain` or `# Counting rain #` */
const titleLine = /^# +(\S.*?)(?: #+)?$/;
/** `> Twelve wet days` */
const summaryLine = /^> *(.*)/;
/** `- toc: true` */
const settingLine = /^- +([\w-]+) *: *(.*)/;
/** The settings that tell a header from a list in prose, such as `- apples: 3`. */
const ownSetting =
  /^- +(?:toc|badges|branch|comments|hide|search_exclude) *: *(?:true|false|master|main)$|^- +categories *: *\[/i;

/** Lists the flags in a Jupyter cell that hide it, or a part of it. In a text cell, only `hide` has an effect. */
export function listHideFlags(source: string, isCode: boolean): readonly string[] {
  const flags = [...source.matchAll(flagLine)].map(([, flag = ""]) => flag);
  return flags.filter((flag) => isCode || flag === "hide");
}

/** Returns the flag in the first line of any cell's code, also in a .qmd file: `#hide_code` gives `hide_code`. */
export function findLeadingFlag(line: string): string | undefined {
  return /^# ?(hide\S*)\s*$/.exec(line)?.[1];
}

/**
 * Reads a Markdown cell at the offset `start` as a header, or returns undefined if it is prose. Without a setting that
 * only fastpages has, a header is the first text cell, and has only a title, or also a summary and then any settings.
 */
export function parseHeader(source: string, start: number, isFirst: boolean): Header | undefined {
  const [heading, ...lines] = listLines(source, start);
  if (heading === undefined || !titleLine.test(heading.text)) return undefined;
  const quotation = summaryLine.test(lines[0]?.text ?? "") ? lines.shift() : undefined;
  const unshown = lines.filter(({ text }) => !settingLine.test(text));
  // Markup such as {.hidden} or <!-- can hide the cells that follow.
  const isPlain = (quotation ? unshown : lines).length === 0 && !/[<{]/.test(source);
  // A setting in a code block is an example.
  const first = lines.find(({ text }) => ownSetting.test(text) || /^(?:```|~~~)/.test(text));
  if (!(isFirst && isPlain) && !ownSetting.test(first?.text ?? "")) return undefined;
  const fields = [
    ...parseField(heading),
    ...(quotation ? parseField(quotation) : []),
    ...lines.flatMap(parseSetting),
  ];
  return { fields, unshown };
}

/** Reads a field of a header again, without the `hidden` parts of the post's text. */
export function parseVisibleField(
  text: string,
  place: Range,
  hidden: readonly Range[],
): readonly PlacedField[] {
  const isHidden = (at: number) => hidden.some(({ start, end }) => start <= at && at < end);
  if (isHidden(place.start)) return [];
  const visible = text
    .slice(place.start, place.end)
    .replaceAll(/./g, (character, at: number) => (isHidden(place.start + at) ? "" : character));
  return listLines(visible, place.start).flatMap(parseField);
}

function parseField(place: Line): readonly PlacedField[] {
  const [, title] = titleLine.exec(place.text) ?? [];
  if (title !== undefined) return [{ place, key: "title", value: unquote(title) }];
  const [, summary] = summaryLine.exec(place.text) ?? [];
  if (summary !== undefined) return [{ place, key: "subtitle", value: unquote(summary) }];
  return parseSetting(place);
}

function listLines(source: string, start: number): Line[] {
  return [...source.matchAll(/\S.*/g)].map(({ 0: text, index }) => ({
    // A no-break space counts as a space.
    text: text.replaceAll("\u00a0", " ").trimEnd(),
    start: start + index,
    end: start + index + text.length,
  }));
}

/** Returns `Rain: #1` for `"Rain: #1"`. Other text is kept whole, even where YAML would see a comment or a list. */
function unquote(text: string): unknown {
  return /^(["']).*\1$/.test(text) ? parseValue(text) : text;
}

function parseSetting(place: Line): readonly PlacedField[] {
  const [, key, text = ""] = settingLine.exec(place.text) ?? [];
  if (key === undefined) return [];
  return [{ place, key: key === "hide" ? "draft" : key, value: parseValue(text) }];
}

/** Returns a YAML value, or else the text itself. */
function parseValue(text: string): unknown {
  const parsed = parseFields(`value: ${text}`);
  return parsed.ok ? parsed.value["value"] : text;
}
