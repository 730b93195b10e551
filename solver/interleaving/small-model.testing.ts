import {
  decodeInterleaving,
  type InterleavingResult,
} from "@receipts/formats/solver/interleaving.ts";
import type { Source } from "../bosatsu/tree/source.ts";
import { boundDefault } from "../limits.ts";
import { type InterleavingReport, runInterleavingCheck } from "./run-check.ts";

/** Wraps handlers and properties in a package. `export` lines may appear anywhere in the body. */
export function wrapInPackage(body: string): Source {
  const exports = [...body.matchAll(/^export \(?(.+?)\)?$/gm)].map(([, names]) => names);
  const text = `package Small

from Yichus/IO import IO, await, bind, cell, pure, read, transaction, write
from Yichus/Interleaving import Property, Always, AlwaysAtEnd, Sometimes, SometimesAtEnd

export (${exports.join(", ")})

${body.replaceAll(/^export .*$/gm, "")}`;
  return { path: "small.bosatsu", text };
}

/** Builds a scenario from operations written as `id: handler input`, separated by commas. */
export function createScenario(
  operations: string,
  overrides: Readonly<Record<string, unknown>> = {},
): Source {
  const list = operations.split(", ").map((entry) => {
    const [id = "", operation = "", input = "0"] = entry.split(/: | /);
    return { id, operation, input };
  });
  return {
    path: "scenario.json",
    text: JSON.stringify({ schema: "yichus.scenario/1", operations: list, ...overrides }),
  };
}

export function runCheck(
  body: string,
  scenario: Source,
  { bound = boundDefault, replay }: { bound?: number; replay?: readonly string[] } = {},
): Promise<InterleavingReport> {
  return runInterleavingCheck({
    sources: [wrapInPackage(body)],
    scenario,
    replay: replay && { path: "replay.json", text: JSON.stringify(replay) },
    options: { lints: "warn", bound },
  });
}

export async function checkOrThrow(
  ...args: Parameters<typeof runCheck>
): Promise<InterleavingResult> {
  const { result, problems } = await runCheck(...args);
  if (result === undefined) throw new Error(problems);
  return decodeInterleaving(result);
}

/** Returns a line for each property: name, verdict, count of interleavings, schedule and preemptions. */
export function summarizeVerdicts({
  properties,
  schedules,
}: InterleavingResult): readonly string[] {
  return properties.map(({ name, verdict, interleavings, schedule, reason }) => {
    const example = schedule === null ? undefined : schedules[schedule];
    const operationIds = example?.steps.map(({ operation }) => operation).join("");
    return [
      `${name}: ${verdict}`,
      ...(reason === null ? [] : [reason]),
      ...(interleavings === null ? [] : [interleavings]),
      ...(example === undefined ? [] : [`${operationIds} ${example.preemptions}`]),
    ].join(", ");
  });
}
