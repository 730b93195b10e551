import { createRequire } from "node:module";
import { getErrorMessage } from "@receipts/formats/text/error-message.ts";
import { inRoot } from "../project.ts";
import type { FormulaChecker } from "./mdx/context.ts";

type Katex = { readonly renderToString: (tex: string, options: object) => string };

/** Returns a checker that uses the site's own KaTeX, as its build does, or undefined if that is not installed. */
export function loadFormulaChecker(): FormulaChecker | undefined {
  let katex: Katex;
  try {
    katex = createRequire(inRoot("package.json"))("katex");
  } catch {
    return undefined;
  }
  return (tex, displayMode) => {
    try {
      katex.renderToString(tex, { displayMode, strict: false });
      return undefined;
    } catch (error) {
      return getErrorMessage(error).replaceAll(
        /^KaTeX parse error: | at (?:position \d+|end of input):.*/gs,
        "",
      );
    }
  };
}
