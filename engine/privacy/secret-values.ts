import type { Run } from "@receipts/formats/engine/manifest.ts";
import { root } from "../project.ts";
import type { Execution } from "../runs/execution/execution.ts";
import { isSecret } from "../runs/inputs/variables.ts";
import { findWithheldFiles } from "./withheld-files.ts";

/** A shorter value can occur in an output by chance. */
const secretLengthMin = 8;

/** Throws if a public output of a run contains the value of one of its secret variables. */
export function checkSecretValues(run: Run, execution: Execution, runs: readonly Run[]): void {
  const outputs = [
    ["standard output", execution.stdout] as const,
    ["standard error", execution.stderr] as const,
    ...execution.products,
  ];
  for (const { name } of (run.environment ?? []).filter(isSecret)) {
    const value = process.env[name] ?? "";
    if (value.length < secretLengthMin) continue;
    const found = outputs.filter(([, bytes]) => bytes.includes(value)).map(([output]) => output);
    if (found.length === 0) continue;
    const current = runs.map((each) => (each.id === run.id ? run : each));
    const withheld = findWithheldFiles(current, root).outputs.get(run.id);
    const exposed = found.filter((output) => !withheld?.has(output));
    if (exposed.length === 0) continue;
    throw new Error(
      `writes the value of ${name} to ${exposed.join(", ")}, which would be published. Change the command, or remove the run and add it with --withhold FILE. If the value is no secret, add it with --env ${name}=VALUE.`,
    );
  }
}
