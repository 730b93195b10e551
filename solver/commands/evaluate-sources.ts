import { compile } from "../bosatsu/compile.ts";
import { compileExpression } from "../bosatsu/expression/compile-expression.ts";
import { renderProblem } from "../bosatsu/report/render.ts";
import type { Source } from "../bosatsu/tree/source.ts";
import { type Diagnostic, getCompilerDiagnostics } from "../program/diagnostics.ts";
import { createErrorDiagnostics } from "../program/rendered-diagnostics.ts";
import { createValuePrinters, isValueName } from "./eval.ts";
import { findCompiledValue } from "./find-value.ts";

type SourcesEvaluation =
  | {
      readonly ok: true;
      readonly text: string;
      readonly json: string | undefined;
      readonly traced: readonly string[];
    }
  | { readonly ok: false; readonly problems: readonly Diagnostic[]; readonly printed: string };

/** Compiles sources and evaluates one value or expression. */
export function evaluateSources(
  sources: readonly Source[],
  value: string,
  { lints, stepsMax }: { readonly lints: "error" | "warn"; readonly stepsMax: number | undefined },
): SourcesEvaluation {
  const compilation = compile(sources, { lints });
  const { problems, packages, texts, failed } = compilation;
  if (failed) {
    const printed = problems.map((problem) =>
      renderProblem(problem, texts.get(problem.path) ?? ""),
    );
    return {
      ok: false,
      problems: getCompilerDiagnostics(compilation),
      printed: printed.join("\n"),
    };
  }
  const paths = sources.map(({ path }) => path);
  const target = isValueName(value, paths)
    ? findCompiledValue(value, packages)
    : compileExpression(sources, value);
  if (!target.ok) return toFailure("NoSuchValue", target.error);
  const traceLines: string[] = [];
  const printers = createValuePrinters(target.value, { name: value, steps: stepsMax }, (line) =>
    traceLines.push(line),
  );
  const text = printers.text();
  if (!text.ok) return toFailure("NoValue", text.error);
  const json = printers.json("text");
  return { ok: true, text: text.value, json: json.ok ? json.value : undefined, traced: traceLines };
}

function toFailure(code: string, messages: readonly string[]): SourcesEvaluation {
  const { diagnostics, problems } = createErrorDiagnostics(code, messages.join("\n"));
  return { ok: false, problems: diagnostics, printed: problems };
}
