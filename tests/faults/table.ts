import type { FaultCounts } from "@receipts/formats/site/stress-tests.ts";
import type { SimulationViolation } from "../../ledger/testing/final-checks.ts";
import { FAULTS } from "./fault-catalog.ts";
import type { FaultOutcome } from "./run.ts";

/**
 * The column titles. `struck` counts injected faults, `no answer` the calls that failed without a response, `done
 * unheard` the retries whose first attempt had committed, `untimely` the events that were delivered too early or more
 * than once, and `doubled` the events that were counted twice.
 */
const HEADER = [
  "fault",
  "",
  "groups",
  "events",
  "struck",
  "no answer",
  "done unheard",
  "untimely",
  "lost",
  "doubled",
  "verify",
  "rebuild",
  "groups that fail",
];

/** Counts each kind of failure, in the order of the table's columns. */
export function countFailures({
  fault,
  seeds,
  violations,
  ...totals
}: FaultOutcome): FaultCounts["faults"][number] {
  const count = (...kinds: readonly SimulationViolation["kind"][]) =>
    violations.filter(({ kind }) => kinds.includes(kind)).length;
  const { events, struck, failed, unheard, untimely } = totals;
  return {
    fault,
    groups: seeds,
    events,
    struck,
    failed,
    unheard,
    untimely,
    lost: count("lost", "waiting"),
    doubled: count("doubled", "balance"),
    verify: count("verify"),
    rebuild: count("rebuild"),
    failing: new Set(violations.map(({ seed }) => seed)).size,
  };
}

/** Formats the outcome of each fault as a text table. */
export function formatOutcomeTable(outcomes: readonly FaultOutcome[]): string {
  const rows = outcomes.map((outcome) => {
    const { fault, ...counts } = countFailures(outcome);
    return [fault, FAULTS[outcome.fault].description, ...Object.values(counts)].map(String);
  });
  const widths = HEADER.map((title, column) =>
    Math.max(title.length, ...rows.map((row) => row[column]?.length ?? 0)),
  );
  return [HEADER, ...rows]
    .map((row) =>
      row
        .map((cell, column) => {
          const width = widths[column] ?? 0;
          return column < 2 ? cell.padEnd(width) : cell.padStart(width);
        })
        .join("  ")
        .trimEnd(),
    )
    .join("\n");
}
