import { selectGroups } from "@receipts/astro/views/book/select.ts";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { type AttemptsReport, attemptsSchema } from "@receipts/formats/ledger/attempts.ts";
import { type RebuildReport, rebuildSchema } from "@receipts/formats/ledger/rebuild.ts";
import {
  anySnapshotSchema,
  type LedgerSnapshot,
  type SnapshotGroup,
} from "@receipts/formats/ledger/snapshot.ts";
import { failBuild } from "./fail-build.ts";
import { loadDocument } from "./outputs.ts";
import { findOutputName, getRun } from "./runs.ts";

/** Loads the ledger snapshot that a run wrote. Fails the build if it wrote none. */
export function loadSnapshot(id: string, location?: string): LedgerSnapshot {
  const { run } = getRun(id, location);
  return loadDocument(run, { name: "evenly.book", schema: anySnapshotSchema }, location);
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
  const output = findOutputName(run, "evenly.attempts");
  return { run, ...match, anchor: `${output ?? ""}/steps/${match.stepIndex}` };
}

/** Returns the group with that name or id, or the only group if no name is given. */
export function findGroup(
  snapshot: LedgerSnapshot,
  name: string | undefined,
  location?: string,
): SnapshotGroup {
  const groups = selectGroups(snapshot, name, location);
  const [group] = groups;
  if (group === undefined || groups.length > 1) {
    const names = groups.map((it) => it.name ?? it.group).join(", ");
    return failBuild(location, `the book has several groups; name one of: ${names}`);
  }
  return group;
}
