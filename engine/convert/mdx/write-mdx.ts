import type { Html, RootContent } from "mdast";
import { gfmToMarkdown } from "mdast-util-gfm";
import { type Handle, toMarkdown, type Unsafe } from "mdast-util-to-markdown";
import type { InlineFormula } from "./formulas.ts";

/** The text that would start an expression, a tag, a formula or a module in MDX, or that `accept` refuses. */
const unsafe: Unsafe[] = [
  { character: "{", inConstruct: "phrasing" },
  { character: "<", inConstruct: "phrasing" },
  { character: "$" },
  { atBreak: true, character: "i", after: "mport\\b" },
  { atBreak: true, character: "e", after: "xport\\b" },
  { atBreak: true, character: ":", after: "::" },
];

const writeRaw: Handle = (node: Html | InlineFormula, _parent, { stack }, { before, after }) => {
  if (!("isFormula" in node)) return node.value;
  const tex = stack.includes("tableCell")
    ? node.value.replaceAll("\\|", "\\Vert{}").replaceAll("|", "\\vert{}")
    : node.value;
  // The starter blog takes single signs for text in these cases.
  const needsDoubleSigns = /[$`]|\/>/.test(tex) || /^\d/.test(after);
  const gap = before.endsWith("$") ? " " : "";
  return gap + (needsDoubleSigns ? `$$ ${tex} $$` : `$${tex}$`);
};

export function writeMdx(children: RootContent[]): string {
  return toMarkdown(
    { type: "root", children },
    {
      bullet: "-",
      // MDX has no <https://example.com>.
      resourceLink: true,
      extensions: [gfmToMarkdown({ tablePipeAlign: false })],
      handlers: { html: writeRaw },
      unsafe,
    },
  );
}
