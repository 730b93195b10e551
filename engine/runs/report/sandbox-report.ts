import {
  decodeEnvironments,
  type RunEnvironment,
  type Sandbox,
  sandboxesFileName,
} from "@receipts/formats/engine/sandboxes.ts";
import { formatCount } from "@receipts/formats/text/plural.ts";
import { readInside } from "../../ownership/files.ts";
import { getArtifactsStore } from "../../ownership/run-files.ts";
import type { Execution } from "../execution/execution.ts";
import { getLastBubblewrapProblem } from "../execution/sandbox/bubblewrap.ts";

const names: Readonly<Record<Sandbox, string>> = {
  "bubblewrap+node": "bubblewrap and Node's permission model",
  bubblewrap: "bubblewrap",
  node: "Node's permission model only",
  none: "none",
};

type Executions = ReadonlyMap<string, Pick<Execution, "sandbox" | "failsWhenTraced">>;

/** Formats the number of runs in each sandbox, and the reason why this machine did not use bubblewrap. */
export function formatSandboxLines(executions: Executions): readonly string[] {
  const used = [...executions.values()].map(({ sandbox }) => sandbox);
  const parts = [...Object.entries(names), [undefined, "unknown"]].flatMap(([key, name]) => {
    const count = used.filter((each) => each === key).length;
    return count === 0 ? [] : [`${name} (${formatCount(count, "run")})`];
  });
  if (parts.length === 0) return [];
  const untraced = [...executions].filter(([, { failsWhenTraced }]) => failsWhenTraced);
  const lines = [
    `Sandbox: ${parts.join(", ")}.`,
    ...untraced.map(([id]) => `${id} failed under strace, so it was executed without it.`),
  ];
  if (!used.includes("none") && !used.includes("node")) return lines;
  const problem = getLastBubblewrapProblem();
  const cause = problem === undefined ? "" : ` (${problem})`;
  return [...lines, `Without bubblewrap${cause}, a run can read undeclared files unnoticed.`];
}

/** Returns the sandboxes and software that the artifacts directory, or a shard's directory, records. */
export function readSandboxes(
  directory = getArtifactsStore().base,
): ReadonlyMap<string, RunEnvironment> {
  return decodeEnvironments(readInside(directory, sandboxesFileName)?.toString());
}
