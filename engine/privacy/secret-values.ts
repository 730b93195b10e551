import type { Run } from "@receipts/formats/engine/manifest.ts";
import { manifestPath, root } from "../project.ts";
import { isSecret, secretLengthMin, suggestsCredential } from "./credentials.ts";
import { findWithheldFiles } from "./withheld-files.ts";

type RunOutputs = Readonly<Record<"stdout" | "stderr", Buffer>> & {
  readonly products: ReadonlyMap<string, Buffer>;
};

/** A withheld variable whose value is in a public output. Unless that is allowed, the run fails. */
type PrintedVariable = { readonly isAllowed: boolean; readonly message: string };

const streamNames = new Map([
  ["stdout.txt", "standard output"],
  ["stderr.txt", "standard error"],
]);

/** Throws if a public output of a run contains the value of one of its secret variables. */
export function checkSecretValues(run: Run, outputs: RunOutputs, runs: readonly Run[]): void {
  const secret = findPrintedVariables(run, outputs, runs).find(({ isAllowed }) => !isAllowed);
  if (secret !== undefined) throw new Error(secret.message);
}

/** Returns a warning for each withheld variable whose value is in a public output of a run. */
export function formatVariableWarnings(
  run: Run,
  outputs: RunOutputs,
  runs: readonly Run[],
): readonly string[] {
  return findPrintedVariables(run, outputs, runs).map(({ isAllowed, message }) =>
    isAllowed
      ? `warning: ${run.id} ${message}`
      : `warning: ${run.id} cannot be accepted, because it ${message}`,
  );
}

function findPrintedVariables(
  run: Run,
  { stdout, stderr, products }: RunOutputs,
  runs: readonly Run[],
): readonly PrintedVariable[] {
  const outputs = [["stdout.txt", stdout] as const, ["stderr.txt", stderr] as const, ...products];
  return (run.environment ?? []).filter(isSecret).flatMap(({ name, inOutputs }) => {
    const value = process.env[name] ?? "";
    if (value.length < secretLengthMin) return [];
    const found = outputs.filter(([, bytes]) => bytes.includes(value)).map(([output]) => output);
    if (found.length === 0) return [];
    const current = runs.map((each) => (each.id === run.id ? run : each));
    const withheld = findWithheldFiles(current, root).outputs.get(run.id);
    const exposed = found
      .filter((output) => !withheld?.has(output))
      .map((output) => streamNames.get(output) ?? output);
    if (exposed.length === 0) return [];
    const message = `writes the value of ${name} to ${exposed.join(", ")}, which would be published. If the value is a secret, change the command, or add it again with --withhold FILE. Otherwise declare the variable public: in ${manifestPath}, replace its entry with { "name": "${name}", "value": "VALUE" }, as --env ${name}=VALUE records it.`;
    return { isAllowed: inOutputs === "warn" && !suggestsCredential(name, value), message };
  });
}
