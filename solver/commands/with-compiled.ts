import type { CommandContext } from "@receipts/command-line/context.ts";
import { type CompiledSources, withUserPackages } from "../admission/decide-batch.ts";
import { compile } from "../bosatsu/compile.ts";
import { renderProblem } from "../bosatsu/report/render.ts";
import type { Source } from "../bosatsu/tree/source.ts";
import { formatInputError } from "../program/format-input-error.ts";
import { InputError } from "../program/input-error.ts";
import { reportErrors } from "./task-result.ts";

/**
 * Compiles the sources, ignoring lints, and returns the exit status of `work`. Reports compile errors, and any error
 * in the user's input that `work` throws, with status 2.
 */
export function withCompiled(
  { sources, batchPath = "" }: { readonly sources: readonly Source[]; readonly batchPath?: string },
  context: CommandContext,
  work: (compiled: CompiledSources) => number,
): number {
  const compilation = compile(sources, { lints: "warn" });
  const { problems, texts, failed } = compilation;
  if (failed) {
    const errors = problems.map((it) => renderProblem(it, texts.get(it.path) ?? "").trimEnd());
    return reportErrors(context, errors);
  }
  try {
    return work(withUserPackages(compilation, sources));
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    return reportErrors(context, [formatInputError(error.info, batchPath, texts).trimEnd()]);
  }
}
