import { expect, test } from "vitest";
import { fixtureLines, listReleasesWith } from "./fixture-files.ts";
import { readRaceRevision } from "./support.ts";

const revisions = ["race/revisions.txt", "race/all-revisions.txt"].flatMap((name) =>
  listReleasesWith(name).flatMap((release) =>
    fixtureLines(`${release}/${name}`).map((line) => [release, ...line.split(" ")]),
  ),
);

test.for(revisions)(
  "share links of release %s into %s still have its revision",
  ([, run = "", revision = ""]) => {
    expect(readRaceRevision(run)).toBe(revision);
  },
);
