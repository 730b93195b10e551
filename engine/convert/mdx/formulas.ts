import type { Html } from "mdast";
import { formatExcerpt } from "../notes.ts";
import type { Mark } from "../pandoc/marks.ts";
import type { Context } from "./context.ts";

type Formula = Extract<Mark, { kind: "formula" }>;

/** TeX without its signs, which depend on the text around it. */
export type InlineFormula = Html & { readonly isFormula: true };

export function convertDisplayFormula(formula: Formula, context: Context): readonly Html[] {
  const tex = cleanTex(formula, context);
  checkTex(tex, formula, context);
  return tex === "" ? [] : [{ type: "html", value: `$$\n${tex}\n$$` }];
}

export function convertInlineFormula(formula: Formula, context: Context): readonly InlineFormula[] {
  // On one line, a TeX comment would swallow the rest of the formula.
  const tex = cleanTex(formula, context)
    .replaceAll(/(?<!\\)%.*\n|\n/g, " ")
    .trimStart();
  checkTex(tex, { ...formula, isDisplay: false }, context);
  return tex === "" ? [] : [{ type: "html", value: tex, isFormula: true }];
}

/** Removes the labels, the indentation and the signs of an enclosing quotation. */
function cleanTex(formula: Formula, { source: { text }, notes }: Context): string {
  const line = text.slice(text.lastIndexOf("\n", formula.start) + 1, formula.start);
  const [prefix = ""] = /^(?:[ \t>]|[-*+] |\d+\. )*/.exec(line) ?? [];
  const quotes = prefix.split(">").length - 1;
  const tex = formula.tex
    .replaceAll(new RegExp(`\\n(?:[ \\t]*>){0,${quotes}}`, "g"), "\n")
    .replaceAll(/\\label\{[^{}]*\}/g, (label) => {
      notes.addDropped(formula, `the formula's ${formatExcerpt(label)}`);
      return "";
    })
    .replaceAll(/\n\s*/g, "\n")
    .trim();
  // A final backslash was a space command, and would escape the closing sign.
  return /(?<!\\)(?:\\\\)*\\$/.test(tex) ? `${tex} {}` : tex;
}

function checkTex(tex: string, formula: Formula, { checkFormula, notes }: Context): void {
  const problem = checkFormula?.(tex, formula.isDisplay);
  if (problem)
    notes.addTask(
      formula,
      `this formula stops the build (${formatExcerpt(problem)}). Rewrite it for KaTeX`,
    );
}
