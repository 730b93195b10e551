import { readFileSync } from "node:fs";
import { isBroken } from "@receipts/formats/solver/race-graph.ts";
import { expect, test } from "vitest";
import type { RaceResult } from "../race-result.ts";
import { decodeResult } from "../stored-result.ts";
import { renderDiagnosis } from "../text/diagnosis-text.ts";
import { hasError } from "../verdict.ts";
import { analyzeFailure } from "./analysis.ts";
import { diagnose, diagnoseRace } from "./diagnose.ts";
import type { Anomaly } from "./types.ts";

const readRepositoryFile = (path: string) =>
  readFileSync(new URL(`../../../${path}`, import.meta.url), "utf8");
const loadRace = (run: string) =>
  decodeResult(readRepositoryFile(`accepted/race/${run}/race.json`));

/** The textbook name of each case in the anomaly table, if it is one that a diagnosis can have. */
const pageAnomalies: Readonly<Record<string, Anomaly | undefined>> = {
  g0: undefined,
  g1a: undefined,
  g1b: undefined,
  g1c: undefined,
  otv: undefined,
  p2: undefined,
  pmp: undefined,
  p4: "lost update",
  "g-single": "read skew",
  "g2-item": "write skew",
  g2: "write skew",
};

const otherAnomalies: typeof pageAnomalies = {
  "last-ticket": "lost update",
  "shop/last-ticket": "lost update",
  "lost-update": "lost update",
  doctors: "write skew",
  voucher: "check-then-insert",
  "voucher-key": "check-then-insert",
  transfer: "deadlock",
  outbox: undefined,
  "relay-by-number": undefined,
  "relay-below-watermark": undefined,
  "ledger-overtaken": undefined,
  "last-ticket-for-update": undefined,
};

/** Diagnoses every outcome that fails in strict mode, at every isolation level. */
function diagnoseAll(race: RaceResult) {
  return race.levels.flatMap((pass) =>
    pass.outcomes
      .filter((outcome) => isBroken(outcome) || hasError(outcome))
      .map((outcome) => ({ outcome, ...diagnose(analyzeFailure(race, { pass, outcome })) })),
  );
}

test("the table of expected names covers every case in the anomaly table", () => {
  const page = readRepositoryFile("content/posts/en/races.mdx");
  const runs = [...page.matchAll(/<RaceCase run="race\/([^"]+)"/g)].map(([, run]) => run);
  expect(runs).toEqual(Object.keys(pageAnomalies));
});

test.for(Object.entries({ ...pageAnomalies, ...otherAnomalies }))(
  "the race %s is diagnosed as %s, in at most 12 lines, and never gets another name",
  ([run, expected]) => {
    const race = loadRace(run);
    expect(diagnoseRace(race, true)?.anomaly).toBe(expected);
    for (const diagnosis of diagnoseAll(race)) {
      // A serialization failure prevents the anomaly.
      const isPrevented = diagnosis.outcome.ends.includes("40001");
      expect(diagnosis.anomaly).toBe(isPrevented ? undefined : expected);
      expect(diagnosis.statements.length).toBeGreaterThan(1);
      expect(renderDiagnosis(diagnosis, 100).trimEnd().split("\n").length).toBeLessThanOrEqual(12);
    }
  },
);

test("the diagnosis of a lost update has the stale read of each call, and the values that differ", () => {
  const diagnosis = diagnoseRace(loadRace("lost-update"));
  const text = "select balance from accounts where id = 1";
  expect(diagnosis?.staleReads).toMatchObject([
    { call: "ana", step: 1, text },
    { call: "ben", step: 2, text },
  ]);
  expect(
    diagnosis && renderDiagnosis(diagnosis, 100),
  ).toBe(`Result: accounts.balance = 110. Every serial order gives 130.
Lost update on accounts (id = 1)
  ana, step 1  select balance from accounts where id = 1
               → balance 100; run after ben, it gives balance 120
  ben, step 3  update accounts set balance = 100 + 20 where id = 1
               commits in step 4
  ana, step 5  update accounts set balance = 100 + 10 where id = 1
               overwrites ben's write
The race fails when ben runs between ana's steps 1 and 6.
`);
});
