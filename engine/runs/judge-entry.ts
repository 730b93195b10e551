import type { Run } from "@receipts/formats/engine/manifest.ts";
import { manifestPath } from "../project.ts";
import { acceptedOutputs } from "./accepted.ts";
import {
  changedInputs,
  heldToAccepted,
  isUnaccepted,
  type Judged,
  judge,
  rowOf,
} from "./compare.ts";
import { entryChanges } from "./entry-changes.ts";
import type { Execution } from "./execution.ts";
import { lineOf } from "./manifest-file.ts";
import { isEquivalent } from "./variation.ts";

/**
 * Compares an execution with a manifest entry and its accepted files. `current` is the run that was executed: an
 * observed run can have other inputs and outputs than its entry.
 */
export async function judgeEntry(
  entry: Run,
  current: Run,
  execution: Execution,
  manifestText: string,
): Promise<Judged> {
  const changes = entryChanges(entry, current);
  if (changes.length === 0) return heldToAccepted(await judge(entry, execution, manifestText));
  if (isUnaccepted(entry)) return judge(current, execution, manifestText);
  // A new file has no accepted version, and is reported among the changes.
  const measured = rowOf(current, execution);
  const pinned = {
    ...current,
    materials: current.materials.map((each, at) =>
      each.digest ? each : (measured.materials[at] ?? each),
    ),
    products: current.products.map((each, at) =>
      each.digest ? each : (measured.products[at] ?? each),
    ),
  };
  const judged = await judge(pinned, execution, manifestText);
  const source = { path: manifestPath, line: lineOf(manifestText, entry, "") };
  const findings = [...changes.map((each) => ({ ...each, source })), ...judged.findings];
  return { ...judged, verdict: judged.verdict === "fail" ? "fail" : "bad", findings };
}

/**
 * Replaces each output that is within the run's tolerance by the accepted one, which is then stored, published and
 * passed on. After a change of an input, the new outputs stay.
 */
export async function withinTolerance(
  entry: Run,
  current: Run,
  execution: Execution,
): Promise<Execution> {
  if (entry.tolerance === undefined) return execution;
  const changes = [...entryChanges(entry, current), ...changedInputs(entry, execution.materials)];
  const accepted = changes.length === 0 ? await acceptedOutputs(entry) : undefined;
  if (accepted === undefined) return execution;
  const chosen = (now: Buffer, before: Buffer | undefined) =>
    before !== undefined && isEquivalent(entry, before, now) ? before : now;
  const products = [...execution.products].map(
    ([name, bytes]) => [name, chosen(bytes, accepted.products.get(name))] as const,
  );
  return {
    ...execution,
    stdout: chosen(execution.stdout, accepted.stdout),
    stderr: chosen(execution.stderr, accepted.stderr),
    products: new Map(products),
  };
}
