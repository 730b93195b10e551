import type { Compilation } from "../compile.ts";
import { getProblemMessage } from "../report/render.ts";
import type { Problem } from "../tree/problem.ts";
import { isLint } from "../tree/problem.ts";
import type { Region } from "../tree/source.ts";
import { getLineAndColumn } from "../tree/source.ts";

/**
 * A problem as an editor shows it. `line` and `column` are 1-based, and `region` holds offsets from the start of the
 * file, with an exclusive end. All count UTF-16 code units.
 */
export type Diagnostic = {
  readonly code: Problem["code"];
  readonly severity: "error" | "lint";
  readonly file: string;
  readonly line: number;
  readonly column: number;
  readonly region: Region;
  readonly message: string;
  readonly hint: string | null;
};

/** Returns all problems with the same messages and order as `yichus check`. */
export function getDiagnostics(compilation: Compilation): readonly Diagnostic[] {
  return compilation.problems.map((problem) => {
    const text = getProblemSource(compilation, problem);
    const { message, hint } = getProblemMessage(problem, text);
    const { start, end } = problem.region;
    return {
      code: problem.code,
      severity: isLint(problem) ? "lint" : "error",
      file: problem.path,
      ...getLineAndColumn(text, start),
      region: { start, end },
      message,
      hint: hint ?? null,
    };
  });
}

/** Returns the text that a problem points into. */
export function getProblemSource({ texts }: Compilation, { path }: Problem): string {
  const text = texts.get(path);
  if (text === undefined) throw new Error(`a problem in ${path}, which was not compiled`);
  return text;
}
