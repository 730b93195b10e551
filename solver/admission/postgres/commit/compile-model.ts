import { compile } from "../../../bosatsu/compile.ts";
import { isLint } from "../../../bosatsu/tree/problem.ts";
import { formatProblems } from "../../../program/diagnostics.ts";
import { withUserPackages } from "../../decide-batch.ts";
import type { InputFile } from "../../input-file.ts";
import { AdmissionError } from "../error.ts";
import { loadTableModel, type TableModel } from "./model.ts";
import { asAdmissionError } from "./solver-errors.ts";

/** `isDeclared` is true if the sources were generated from JSON rules. */
type Sources = {
  readonly sources: readonly InputFile[];
  readonly isDeclared?: boolean | undefined;
};

/** Compiles Bosatsu sources, and passes lint warnings to `warn`. Throws an `AdmissionError` on errors. */
export function compileModel(
  { sources, isDeclared = false }: Sources,
  lints: "error" | "warn",
  warn: (message: string) => void,
): TableModel {
  const compilation = compile(sources, { lints });
  const problems = formatProblems({ ...compilation, ok: true }, "").trimEnd();
  if (compilation.failed) {
    const hint = '\n\nLints count as errors. Fix them, or pass --warn (lints: "warn") to continue.';
    throw new AdmissionError(
      "setup",
      compilation.problems.every(isLint) ? problems + hint : problems,
    );
  }
  if (problems !== "") warn(problems);
  try {
    return loadTableModel(withUserPackages(compilation, sources), isDeclared);
  } catch (error) {
    throw asAdmissionError(error, compilation, "setup");
  }
}
