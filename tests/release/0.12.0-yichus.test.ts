import { describe, expect, test } from "vitest";
import { fixtureLines } from "./fixture-files.ts";
import { installedPackages } from "./installed-packages.ts";
import { readRaceRevision } from "./support.ts";
import { openYichusFixture } from "./yichus-fixture.ts";

const installed = installedPackages("yichus");

describe("a race that release 0.12.0 failed with a pause after BEGIN", () => {
  test("matches its saved result", () => {
    const { yichus } = openYichusFixture(installed, "0.12.0/race");
    yichus("race stamps.sql --expect stamps.json");
  });

  test("fails when its schedule is replayed, with Bea's count stored before Ann's", () => {
    const { yichus, readText } = openYichusFixture(installed, "0.12.0/race");
    const { stdout } = yichus(`race stamps.sql --replay ${readText("schedule.txt").trim()}`, 1);
    expect(stdout).toMatch(/counts.*\b4\b.*\b7\b/s);
  });
});

test.for(fixtureLines("0.12.0/race/revisions.txt").map((line) => line.split(" ")))(
  "%s keeps the revision %s, which its share links carry",
  ([run = "", revision]) => {
    expect(readRaceRevision(run)).toBe(revision);
  },
);
