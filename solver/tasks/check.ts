import type { World } from "@receipts/command-line/world.ts";
import { canonicalText } from "@receipts/formats/json/canonical-json.ts";
import { type Compilation, compile } from "../bosatsu/compile.ts";
import { diagnosticsOf, textOf } from "../bosatsu/inspect/diagnostics.ts";
import { render } from "../bosatsu/report/render.ts";
import { counted } from "../bosatsu/report/suggest.ts";
import { isLint } from "../bosatsu/tree/problem.ts";
import type { Source } from "../bosatsu/tree/source.ts";
import { reportFaults } from "./refusal.ts";
import { readSources } from "./sources.ts";

type Options = {
  readonly paths: readonly string[];
  readonly warn: boolean;
  readonly format: "text" | "json";
};

/** Prints the errors and lints of packages and returns the exit status. */
export function check(options: Options, world: World): 0 | 2 {
  const reading = readSources(world.files, options.paths);
  if (!reading.ok) return reportFaults(world, reading.faults);
  const compilation = compile(reading.sources, { lints: options.warn ? "warn" : "error" });
  if (options.format === "json") world.out(diagnosticsText(compilation));
  else reportText(compilation, reading.sources, world);
  return compilation.failed ? 2 : 0;
}

function reportText(
  compilation: Compilation,
  sources: readonly Source[],
  { out, error }: World,
): void {
  const { problems } = compilation;
  for (const problem of problems) error(`${render(problem, textOf(compilation, problem))}\n`);
  const given = new Set(sources.map(({ path }) => path));
  const sound = compilation.packages.filter(({ resolved }) => given.has(resolved.path)).length;
  const lints = problems.filter(isLint).length;
  const counts = [
    `${sound} of ${counted(sources.length, "package")} without errors`,
    counted(problems.length - lints, "error"),
    counted(lints, "lint"),
  ].join(", ");
  if (problems.length > 0) error(`${counts}\n`);
  else out(`${counts}\n`);
}

/**
 * Returns one JSON object with every problem. `line` and `column` count from 1, `region` are offsets from
 * the start of the file to the first unit after; all of them count UTF-16 code units. `hint` is null where
 * there is none. Whether a lint counted is for the exit status to say.
 */
export function diagnosticsText(compilation: Compilation): string {
  return canonicalText({
    diagnostics: diagnosticsOf(compilation).map(({ severity: _, ...said }) => said),
  });
}
