import { compile } from "../bosatsu/compile.ts";
import { ask } from "../bosatsu/expression/ask.ts";
import { render } from "../bosatsu/report/render.ts";
import type { Source } from "../bosatsu/tree/source.ts";
import type { Evaluated } from "../index.ts";
import { compilerDiagnostics } from "../program/diagnostics.ts";
import { oneFinding } from "../program/findings.ts";
import { isName, writingsOf } from "./eval.ts";
import { findCompiled } from "./find-value.ts";

/** Compiles sources and evaluates one value or expression. */
export function evaluateSources(
  sources: readonly Source[],
  value: string,
  { lints, stepsMax }: { readonly lints: "error" | "warn"; readonly stepsMax: number | undefined },
): Evaluated {
  const compilation = compile(sources, { lints });
  const { problems, packages, texts, failed } = compilation;
  if (failed) {
    const printed = problems.map((problem) => render(problem, texts.get(problem.path) ?? ""));
    return { ok: false, problems: compilerDiagnostics(compilation), printed: printed.join("\n") };
  }
  const paths = sources.map(({ path }) => path);
  const found = isName(value, paths) ? findCompiled(value, packages) : ask(sources, value);
  if (!found.ok) return refused("NoSuchValue", found.faults);
  const traced: string[] = [];
  const worked = writingsOf(found, { name: value, steps: stepsMax }, (line) => traced.push(line));
  const text = worked.text();
  if (!text.ok) return refused("NoValue", text.faults);
  const json = worked.json("text");
  return { ok: true, text: text.text, json: json.ok ? json.text : undefined, traced };
}

function refused(code: string, faults: readonly string[]): Evaluated {
  const { diagnostics, problems } = oneFinding(code, faults.join("\n"));
  return { ok: false, problems: diagnostics, printed: problems };
}
