import type { CommandContext } from "@receipts/command-line/context.ts";
import { toCanonicalJson } from "@receipts/formats/json/canonical-json.ts";
import { formatCount } from "@receipts/formats/text/plural.ts";
import { type Compilation, compile } from "../bosatsu/compile.ts";
import { getDiagnostics, getProblemSource } from "../bosatsu/inspect/diagnostics.ts";
import { renderProblem } from "../bosatsu/report/render.ts";
import { isLint } from "../bosatsu/tree/problem.ts";
import type { Source } from "../bosatsu/tree/source.ts";
import { lintHint } from "./lint-hint.ts";
import { readSources } from "./sources.ts";
import { reportErrors } from "./task-result.ts";

type CheckOptions = {
  readonly paths: readonly string[];
  readonly warn: boolean;
  readonly format: "text" | "json";
};

/** Prints the errors and lints of packages and returns the exit status. */
export function runCheckCommand(options: CheckOptions, context: CommandContext): 0 | 2 {
  const loaded = readSources(context.files, options.paths);
  if (!loaded.ok) return reportErrors(context, loaded.error);
  const compilation = compile(loaded.value, { lints: options.warn ? "warn" : "error" });
  if (options.format === "json") context.out(formatDiagnosticsJson(compilation));
  else printTextReport(compilation, loaded.value, context);
  return compilation.failed ? 2 : 0;
}

function printTextReport(
  compilation: Compilation,
  sources: readonly Source[],
  { out, error }: CommandContext,
): void {
  const { problems } = compilation;
  for (const problem of problems)
    error(`${renderProblem(problem, getProblemSource(compilation, problem))}\n`);
  if (compilation.failed && problems.every(isLint)) error(`${lintHint}\n`);
  const sourcePaths = new Set(sources.map(({ path }) => path));
  const validCount = compilation.packages.filter(({ resolved }) =>
    sourcePaths.has(resolved.path),
  ).length;
  const lints = problems.filter(isLint).length;
  const counts = [
    `${validCount} of ${formatCount(sources.length, "package")} without errors`,
    formatCount(problems.length - lints, "error"),
    formatCount(lints, "lint"),
  ].join(", ");
  if (problems.length > 0) error(`${counts}\n`);
  else out(`${counts}\n`);
}

/**
 * Returns one JSON object with every problem. `line` and `column` are 1-based, and `region` holds offsets from the
 * start of the file, with an exclusive end. All count UTF-16 code units. `hint` is null if there is none. Only the
 * exit status shows whether a lint counted as an error.
 */
export function formatDiagnosticsJson(compilation: Compilation): string {
  return toCanonicalJson({
    diagnostics: getDiagnostics(compilation).map(({ severity: _, ...diagnostic }) => diagnostic),
  });
}
