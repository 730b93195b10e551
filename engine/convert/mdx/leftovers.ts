// Lists the forms that have no equivalent in MDX.
import type { Range } from "../../markdown/markdown-layout.ts";
import { createPartFinder, formatExcerpt } from "../notes.ts";
import type { Context } from "./context.ts";

/** The start of a Quarto label, such as `fig-` in `fig-rain`. */
const referenceKinds = "(?:fig|tbl|eq|sec|lst|thm|lem|cor|prp|def|exm|exr)-";

const leftovers = [
  {
    noun: "cross-reference",
    // `@fig-rain`, but not `ana@fig-trees.org`
    pattern: new RegExp(`(?<!\\w)@${referenceKinds}[\\w-]+`, "gi"),
    advice: "Name its target in words",
  },
  {
    noun: "citation",
    // `@smith2020`, but not `ana@example.org` or `example.org/@ana`
    pattern: new RegExp(`(?<![\\w/])@(?!${referenceKinds})\\w[\\w:-]*`, "gi"),
    advice: "Write a link or a footnote",
  },
  {
    noun: "table rule",
    // `+-----+-----+` or `=== ===`, at the start of a line
    pattern: /^[+|]? *:?[-=]{3,}:?[ +|]+:?[-=]{3}/gm,
    advice: "Write the table with | between its columns",
  },
  {
    noun: "superscript or subscript",
    // `2^10^` or `H~2~O`
    pattern: /\^[^\s^]+\^|~[^\s~]+~/g,
    advice: "Use <sup> or <sub>",
  },
  {
    noun: "TeX",
    // A `$$` without its end, `$ x$`, or a command such as `\newpage`
    pattern: /\$\$|\$ [^$\n]+\$(?!\d)|\\[a-zA-Z]{2,}.*/g,
    advice: "Write a formula as $x$, without blank lines or spaces inside its signs",
  },
  {
    noun: "markup",
    // Syntax that the parser left as text: `:::`, a fence, `**`, `{#id`, `{.class`, `[^label]`, `](` or `<a href=`
    pattern: /(?::::|```|\*\*|\{[#.][a-z]|\[\^[\w-]+\]|\]\(|<[a-z]+ [a-z]+=).*/g,
    advice: "Rewrite it in MDX",
  },
];

/** `<div class="wide">` or `<center>`, but not `<abbr>`. */
const layoutTags =
  /^<(?:div|span|p|center|font|hr|a|small|figure|figcaption|details|summary|t[dhr]|tbody|thead|li)\b/i;

/** The attributes from which Quarto makes words: `{#thm-sum}`, `{.proof}`, `{title="Rain"}` or `{tbl-cap="Rain"}`. */
const attributesWithText = /#(?:thm|lem|cor|prp|def|exm|exr)-|\bproof\b|\b(?:title|name|\w+-cap)=/;

/** `: Rain by month`, at the start of a line below a table or a term. */
const colonLine = /\n *: /g;

/** `https://example.org`, `mailto:ana@example.org`, `//example.org` or no address at all. */
const externalUrl = /^(?:[a-z][a-z\d+.-]*:|\/\/|$)/i;

/** The markers of Pandoc's lists that Markdown lacks. */
const listMarkers = [
  // `a.`, `iv)`, `II.`, `A)` or `#.`, but not the page `p. 12`
  /(?!p\. \d)(?:[a-z#]|[ivx]+|[IVX]{2,})[.)]|[A-Z]\)/,
  // `A.` before two spaces, unlike the initial in `B. Russell`
  /[A-Z]\.(?= {2}|\t)/,
  // `(a)`, `(iv)`, `(1)`, `(#)` or `(@label)`
  /\((?:[a-zA-Z#]|[ivx]+|[IVX]+|\d+|@[\w-]*)\)/,
];
const listMarkerLine = new RegExp(
  `^[ \\t>]*(${listMarkers.map(({ source }) => source).join("|")})[ \\t]`,
  "m",
);

/** Lists the syntax in a text that the page will show as it was typed. */
export function listLeftovers(text: string, range: Range, { source, notes }: Context): void {
  for (const { noun, pattern, advice } of leftovers) {
    const find = createPartFinder(source.text, range);
    for (const [found] of text.matchAll(pattern))
      notes.addTask(
        find(found),
        `the ${noun} ${formatExcerpt(found)} is shown as typed. ${advice}`,
      );
  }
  const withLineEnd = source.text.slice(Math.max(range.start - 1, 0), range.end);
  for (const { index } of withLineEnd.matchAll(colonLine)) {
    const start = range.start + index;
    notes.addTask(
      { start, end: start + 1 },
      "the colon of this caption or definition is shown as typed. Delete it",
    );
  }
}

/** Lists a paragraph in which Pandoc sees a list, at its first marker. */
export function checkListMarkers(paragraph: Range, { source, notes }: Context): void {
  const match = listMarkerLine.exec(source.text.slice(paragraph.start, paragraph.end));
  if (match === null) return;
  notes.addTask(
    { start: paragraph.start + match.index, end: paragraph.start + match.index + 1 },
    `the list with the marker ${match[1]} is shown as a paragraph. Start its items with "1." or "-"`,
  );
}

/** Lists a dropped tag or attributes. Those that only affect the layout need no action. */
export function listMarkup(mark: Range & { readonly raw: string }, { notes }: Context): void {
  const { raw } = mark;
  const isLayout = raw.startsWith("<") ? layoutTags.test(raw) : !attributesWithText.test(raw);
  if (isLayout) notes.addDropped(mark, `the markup ${formatExcerpt(raw)}`);
  else
    notes.addTask(
      mark,
      `the markup ${formatExcerpt(raw)} is dropped, and only its content is kept. Rewrite it in MDX`,
    );
}

/** Lists a link to a file of the old site, or to an anchor, which may have been dropped. */
export function checkLink(url: string, range: Range, { notes }: Context): void {
  if (externalUrl.test(url)) return;
  notes.addTask(
    range,
    `the link to ${formatExcerpt(url)} points into the old site. Check its address`,
  );
}
