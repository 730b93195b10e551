import { expect, test } from "vitest";
import { fixtureLines } from "./fixture-files.ts";
import { readRaceRevision } from "./support.ts";

test.for(fixtureLines("0.14.0/race/all-revisions.txt").map((line) => line.split(" ")))(
  "share links of release 0.14.0 into %s still have its revision",
  ([run = "", revision = ""]) => {
    expect(readRaceRevision(run)).toBe(revision);
  },
);
