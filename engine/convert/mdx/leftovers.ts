// Lists the forms that have no equivalent in MDX.
import type { Range } from "../../markdown/markdown-layout.ts";
import { createPartFinder, formatExcerpt } from "../notes.ts";
import type { Context } from "./context.ts";

const referenceKinds = "(?:fig|tbl|eq|sec|lst|thm|lem|cor|prp|def|exm|exr)-";

const leftovers = [
  {
    noun: "cross-reference",
    pattern: new RegExp(`(?<!\\w)@${referenceKinds}[\\w-]+`, "gi"),
    advice: "Name its target in words",
  },
  {
    noun: "citation",
    pattern: new RegExp(`(?<![\\w/])@(?!${referenceKinds})\\w[\\w:-]*`, "gi"),
    advice: "Write a link or a footnote",
  },
  {
    noun: "table rule",
    pattern: /^[+|]? *:?[-=]{3,}:?[ +|]+:?[-=]{3}/gm,
    advice: "Write the table with | between its columns",
  },
  {
    noun: "superscript or subscript",
    pattern: /\^[^\s^]+\^|~[^\s~]+~/g,
    advice: "Use <sup> or <sub>",
  },
  {
    noun: "TeX",
    pattern: /\$\$|\$ [^$\n]+\$(?!\d)|\\[a-zA-Z]{2,}.*/g,
    advice: "Write a formula as $x$, without blank lines or spaces inside its signs",
  },
  {
    noun: "markup",
    pattern: /(?::::|```|\*\*|\{[#.][a-z]|\[\^[\w-]+\]|\]\(|<[a-z]+ [a-z]+=).*/g,
    advice: "Rewrite it in MDX",
  },
];

const layoutTags =
  /^<(?:div|span|p|center|font|hr|a|small|figure|figcaption|details|summary|t[dhr]|tbody|thead|li)\b/i;
const attributesWithText = /#(?:thm|lem|cor|prp|def|exm|exr)-|\bproof\b|\b(?:title|name|\w+-cap)=/;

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
  for (const { index } of withLineEnd.matchAll(/\n *: /g)) {
    const start = range.start + index;
    notes.addTask(
      { start, end: start + 1 },
      "the colon of this caption or definition is shown as typed. Delete it",
    );
  }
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
  if (/^(?:[a-z][a-z\d+.-]*:|\/\/|$)/i.test(url)) return;
  notes.addTask(
    range,
    `the link to ${formatExcerpt(url)} points into the old site. Check its address`,
  );
}
