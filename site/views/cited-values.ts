import { element, type Markup } from "@receipts/markup/markup.ts";
import { markFigure } from "receipts/results/marks.ts";

// A message is a function of strings, so it cannot contain an element. A citation passes through it as text, between
// characters of the private use area, and becomes a marked figure afterwards.

const citationPattern = /\uE000(.*?)\uE001/;

/** Returns a text that stands for the value at a pointer into a run's output. */
export function citeValue(pointer: string, value: string | number): string {
  return `\uE000${JSON.stringify({ pointer, value: String(value) })}\uE001`;
}

/** Replaces each citation in a view with its value, which has the audit's mark. */
export function markCitations(
  view: Markup,
  source: { readonly run: string; readonly output: string; readonly language: string },
): Markup {
  if (view === undefined) return undefined;
  if (typeof view === "string") {
    return view.split(citationPattern).map((part, index) => {
      if (index % 2 === 0) return part;
      const { text, attributes } = markFigure({ ...source, ...JSON.parse(part) });
      return element("span", attributes, text);
    });
  }
  if (!("tag" in view)) return view.map((part) => markCitations(part, source));
  return { ...view, children: [markCitations(view.children, source)] };
}
