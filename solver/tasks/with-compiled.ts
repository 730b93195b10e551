import type { World } from "@receipts/command-line/world.ts";
import { type Compiled, withOwn } from "../admission/judge.ts";
import { compile } from "../bosatsu/compile.ts";
import { render } from "../bosatsu/report/render.ts";
import type { Source } from "../bosatsu/tree/source.ts";
import { FaultError } from "../program/fault.ts";
import { faultText } from "../program/fault-text.ts";
import { reportFaults } from "./refusal.ts";

/**
 * Compiles the sources, ignoring lints, and returns the exit status of `work`. Reports compile errors, and a
 * `FaultError` that `work` throws, with status 2.
 */
export function withCompiled(
  { sources, batchPath = "" }: { readonly sources: readonly Source[]; readonly batchPath?: string },
  world: World,
  work: (compiled: Compiled) => number,
): number {
  const compilation = compile(sources, { lints: "warn" });
  const { problems, texts, failed } = compilation;
  if (failed) {
    const faults = problems.map((it) => render(it, texts.get(it.path) ?? "").trimEnd());
    return reportFaults(world, faults);
  }
  try {
    return work(withOwn(compilation, sources));
  } catch (error) {
    if (!(error instanceof FaultError)) throw error;
    return reportFaults(world, [faultText(error.fault, batchPath, texts).trimEnd()]);
  }
}
