import { splitAtFlags } from "@receipts/formats/text/command-lines.ts";
import { element, type Markup } from "@receipts/markup/markup.ts";

/** Renders the parts between backticks as code. */
export function renderInlineCode(text: string): Markup {
  return text
    .split("`")
    .map((part, index) => (index % 2 === 1 ? element("code", {}, markFlags(part)) : part));
}

/** Wraps each flag in a span, so that no line breaks after its hyphens. */
function markFlags(code: string): Markup {
  return splitAtFlags(code).map((part, index) =>
    index % 2 === 1 ? element("span", { class: "flag" }, part) : part,
  );
}
