import type { Run } from "@receipts/formats/engine/manifest.ts";
import { type AttemptsReport, attemptsSchema } from "@receipts/formats/ledger/attempts.ts";
import { type RebuildReport, rebuildSchema } from "@receipts/formats/ledger/rebuild.ts";
import {
  type LedgerSnapshot,
  ledgerSnapshotSchema,
  ledgerSnapshotV1Schema,
  type SnapshotGroup,
  type SnapshotJournal,
} from "@receipts/formats/ledger/snapshot.ts";
import { type Verification, verificationSchema } from "@receipts/formats/ledger/verification.ts";
import { failBuild } from "./fail-build.ts";
import { loadDocument } from "./outputs.ts";
import { getRun } from "./runs.ts";

/** Loads the ledger snapshot that a run wrote. Fails the build if it wrote none. */
export function loadSnapshot(id: string, location?: string): LedgerSnapshot {
  const { run } = getRun(id, location);
  const isV2 = run.products.some(({ schema }) => schema === "evenly.book/2");
  return isV2
    ? loadDocument(run, { name: "evenly.book/2", schema: ledgerSnapshotSchema }, location)
    : loadDocument(run, { name: "evenly.book/1", schema: ledgerSnapshotV1Schema }, location);
}

/** Loads the report of a run that verified the ledger. */
export function loadVerification(id: string, location?: string): Verification {
  const { run } = getRun(id, location);
  return loadDocument(run, { name: "evenly.verification/1", schema: verificationSchema }, location);
}

/** Loads the report of a run that rebuilt the balances from the postings. */
export function loadRebuild(id: string, location?: string): RebuildReport {
  const { run } = getRun(id, location);
  return loadDocument(run, { name: "evenly.rebuild/1", schema: rebuildSchema }, location);
}

/** A step of an `evenly attempt` run. */
export type AttemptStep = {
  readonly run: Run;
  /** The zero-based index of the step. */
  readonly stepIndex: number;
  readonly step: AttemptsReport["steps"][number];
  /** The anchor of the step in the run's output. */
  readonly anchor: string;
};

/** Returns the step that has this outcome and title prefix. Fails the build unless there is exactly one. */
export function findAttemptStep(
  id: string,
  { titlePrefix, outcome }: { readonly titlePrefix: string; readonly outcome: string },
  location?: string,
): AttemptStep {
  const { run } = getRun(id, location);
  const { steps } = loadDocument(
    run,
    { name: "evenly.attempts/1", schema: attemptsSchema },
    location,
  );
  const matches = steps.flatMap((step, stepIndex) =>
    step.outcome === outcome && step.title.startsWith(titlePrefix) ? [{ step, stepIndex }] : [],
  );
  const [match] = matches;
  if (match === undefined || matches.length > 1) {
    return failBuild(
      location,
      `${matches.length} ${outcome} steps of "${id}" begin with "${titlePrefix}", not one`,
    );
  }
  const product = run.products.find(({ schema }) => schema === "evenly.attempts/1");
  return { run, ...match, anchor: `${product?.name ?? ""}/steps/${match.stepIndex}` };
}

/** Returns the group with that name or id, or the only group if no name is given. */
export function findGroup(
  snapshot: LedgerSnapshot,
  name: string | undefined,
  location?: string,
): SnapshotGroup {
  const groups = snapshot.groups.filter(
    (it) => name === undefined || it.name === name || it.group === name,
  );
  const [group] = groups;
  if (group === undefined) return failBuild(location, `the book has no group ${name ?? ""}`);
  if (groups.length > 1) {
    const names = groups.map((it) => it.name ?? it.group).join(", ");
    return failBuild(location, `the book has several groups; name one of: ${names}`);
  }
  return group;
}

/**
 * Returns the journals whose idempotency keys start with one of the space-separated `keyPrefixes`. Returns all
 * journals if `keyPrefixes` is undefined.
 */
export function filterJournals(
  group: SnapshotGroup,
  keyPrefixes: string | undefined,
  location?: string,
): readonly SnapshotJournal[] {
  if (keyPrefixes === undefined) return group.journals;
  return keyPrefixes.split(" ").flatMap((prefix) => {
    const matches = group.journals.filter(({ key }) => key.startsWith(prefix));
    return matches.length > 0
      ? matches
      : failBuild(location, `no journal has a key that begins with ${prefix}`);
  });
}
