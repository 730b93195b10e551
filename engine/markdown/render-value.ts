// Writes results as Markdown that shows them as text. Characters that cannot start markup stay unescaped, so that
// the source remains readable.
import { isNumeric } from "../results/figure-format.ts";
import { type Marker, prettierIgnore } from "./find-markers.ts";

/** The part of an output that a marker shows. */
export type MarkerContent =
  | { readonly kind: "value" | "code" | "markdown"; readonly text: string }
  /** The first row is the heading. All rows have the same length. */
  | { readonly kind: "table"; readonly rows: readonly (readonly string[])[] };

/** An ampersand that could start a character reference. */
const ampersand = /&(?=#?\w+;)/g;

/** Inline syntax. An underscore within a word and the tilde of `/~user` start none, and an escape would break a URL. */
const markup = /[\\`*[\]|]|(?<!\/)~|~(?!\w)|(?<![\p{L}\p{N}])_|_(?![\p{L}\p{N}])/gu;

/** MkDocs shows a backslash before these characters instead of treating it as an escape. */
const references: Readonly<Record<string, string>> = { "<": "&lt;", "~": "&#126;", $: "&#36;" };

/** MDX evaluates braces, as do Vue and Liquid. Unlike a backslash, a character reference hides them from all three. */
const braces = /[{}]/g;

/** The first colon of a possible emoji name, such as `:100:`. The minutes of a time are none, and a URL must stay whole. */
const emojiStart = /:(?=(?:[+-]1|\d{3,4}|[\d_+-]*[a-z][\w+-]*):)(?<!:\/\/\S*)/g;

/** A bare URL from its `://` or `www.` to the next space, which GitHub, Astro and MDX turn into a link. */
const bareUrl = /(?::\/\/|\bwww\.)\S*/gi;

const delimiters = { left: ":---", right: "---:", center: ":---:", none: "---" };

/**
 * Returns the text between a marker's comments, with LF line endings. A block keeps what the author chose for the
 * previous one: the language of its fence, the alignment of its columns, and a `prettier-ignore` comment.
 */
export function renderContent(content: MarkerContent, marker: Marker, page: string): string {
  if (content.kind === "value") return renderValue(content.text, marker);
  const { block, indentation, start } = marker;
  if (content.kind === "markdown") return renderBlock(content.text.split("\n"), indentation);
  const source = block === undefined ? "" : page.slice(block.start, block.end);
  const lines =
    content.kind === "table"
      ? renderTable(content.rows, marker)
      : renderCode(content.text, source, marker);
  const ignore = prettierIgnore.exec(page.slice(start, block?.start ?? start)) ?? [];
  return renderBlock([...ignore, ...lines], indentation);
}

function renderBlock(lines: readonly string[], indentation: string): string {
  const indented = ["", ...lines, ""].map((line) =>
    line === "" ? indentation.trimEnd() : indentation + line,
  );
  return `\n${indented.join("\n")}\n${indentation}`;
}

/** Returns a text with each line break, and the white space around it, replaced by a space. */
export function toOneLine(text: string): string {
  return text.replaceAll(/\s+/g, (blanks) => (/[\r\n]/.test(blanks) ? " " : blanks));
}

/** Escapes the characters that start a tag or a character reference. The rest stays readable in the Markdown source. */
export function escapeHtmlOpeners(text: string): string {
  return text.replaceAll(/&(?=[#\w])/g, "&amp;").replaceAll("<", "&lt;");
}

export function escapeBraces(text: string): string {
  return text.replaceAll(braces, toReference);
}

function toReference(sign: string): string {
  return `&#${sign.charCodeAt(0)};`;
}

/** Returns a value on one line. In HTML, MkDocs can render Markdown, but GitHub would show a backslash. */
function renderValue(value: string, { isInHtml, isMdx }: Marker): string {
  const text = toOneLine(value);
  if (isInHtml) return escapeBraces(escapeHtmlOpeners(text).replaceAll(markup, toReference));
  const escaped = text
    .replaceAll(ampersand, "&amp;")
    .replaceAll(emojiStart, toReference)
    .replaceAll(markup, escapeSign)
    .replaceAll(text.includes("<") && text.includes(">") ? /[<>]/g : /<(?![ \t])/g, escapeSign);
  const rendered = escapeBraces(withoutMath(escaped));
  // In MDX, a link would also take in the closing comment.
  return isMdx ? rendered.replaceAll(bareUrl, hideUrl) : withoutBrokenLinks(rendered);
}

function renderTable(table: readonly (readonly string[])[], { block }: Marker): readonly string[] {
  const [heading = [], ...rows] = table.map((row) => row.map(renderCell));
  const alignments = block?.node.type === "table" ? block.node.align : chooseAlignments(table);
  const delimiterRow = heading.map((_, column) => delimiters[alignments?.[column] ?? "none"]);
  return [heading, delimiterRow, ...rows].map((row) => `| ${row.join(" | ")} |`);
}

/** Aligns the columns of numbers in a new table to the right. */
function chooseAlignments([heading = [], ...rows]: readonly (readonly string[])[]) {
  return heading.map((_, column) => {
    const cells = rows.map((row) => row[column]?.trim() ?? "").filter((cell) => cell !== "");
    return cells.length > 0 && cells.every(isNumeric) ? "right" : "none";
  });
}

/** Returns a code block whose fence is longer than any in the text. */
function renderCode(text: string, previous: string, { fenceSign }: Marker): readonly string[] {
  const [, sign = fenceSign, info = ""] = /^([`~])\1+(.*)/.exec(previous) ?? [];
  const runs = text.match(sign === "`" ? /`+/g : /~+/g) ?? [];
  const fence = sign.repeat(runs.reduce((most, run) => Math.max(most, run.length), 2) + 1);
  return [fence + info, ...text.trimEnd().split("\n"), fence];
}

function renderCell(cell: string): string {
  const text = toOneLine(cell).replaceAll(ampersand, "&amp;").replaceAll(emojiStart, toReference);
  const escaped = text.replaceAll(markup, escapeSign).replaceAll(/[<>]/g, escapeSign);
  return withoutBrokenLinks(escapeBraces(withoutMath(escaped)));
}

/** Hides each bare URL that has an escape, because a link would keep the escape in its text and its address. */
function withoutBrokenLinks(text: string): string {
  return text.replaceAll(bareUrl, (url) => (/\\|&#?\w+;/.test(url) ? hideUrl(url) : url));
}

/** Makes a parser read a URL as text: `https&#58;//a.org/\_b`. Some renderers then link the unescaped text. */
function hideUrl(url: string): string {
  return url.replaceAll(/:(?=\/\/)|(?<=\bwww)\./gi, toReference);
}

/** GitHub renders the text between two dollar signs as a formula. */
function withoutMath(text: string): string {
  return text.indexOf("$") === text.lastIndexOf("$") ? text : text.replaceAll("$", escapeSign);
}

function escapeSign(sign: string): string {
  return references[sign] ?? `\\${sign}`;
}
