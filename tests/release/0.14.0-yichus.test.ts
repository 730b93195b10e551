import { describe, expect, test } from "vitest";
import { fixtureLines } from "./fixture-files.ts";
import { installedPackages } from "./installed-packages.ts";
import { readRaceRevision } from "./support.ts";
import { openYichusFixture } from "./yichus-fixture.ts";

const installed = installedPackages("yichus");
const openRace = () => openYichusFixture(installed, "0.14.0/race");

describe("a deadlock inside two statements, saved by release 0.14.0", () => {
  test("matches its saved result", () => {
    openRace().yichus("race shelves.sql --expect shelves.json");
  });

  test("happens again when its schedule is replayed", () => {
    const { yichus, readText } = openRace();
    const { stdout } = yichus(`race shelves.sql --replay ${readText("schedule.txt").trim()}`, 1);
    expect(stdout).toMatch(/40P01.*\b9\b.*\b9\b/s);
  });

  test("fails only with --strict if the rule holds", () => {
    const { yichus } = openRace();
    yichus("race level.sql --expect level.json");
    yichus("race level.sql --strict", 1);
  });
});

test.for(fixtureLines("0.14.0/race/revisions.txt").map((line) => line.split(" ")))(
  "%s keeps the revision %s, which its share links carry",
  ([run = "", revision]) => {
    expect(readRaceRevision(run)).toBe(revision);
  },
);
