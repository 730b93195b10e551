import { expect, test } from "vitest";
import { renderRaceText } from "../report/text.ts";
import { isPassingRace } from "../result/errors.ts";
import { renderRacePage } from "./race-page.ts";
import { buildRaceReport } from "./report-data.ts";
import { results } from "./results.testing.ts";

test.for([
  ["passing", false, "Passed"],
  ["broken", false, "Failed"],
  ["overlap", false, "Failed"],
  ["later", false, "Failed"],
  ["blocked", false, "Failed"],
  ["deadlock", false, "Passed"],
  ["deadlock", true, "Failed"],
  ["first", false, "Failed"],
  ["undecided", false, "Not decided"],
  ["unsteady", false, "Not decided"],
  ["empty", false, "Not decided"],
  ["overlapUndecided", false, "Not decided"],
] as const)("the page of the %s result (strict: %s) is titled %s", ([name, isStrict, headline]) => {
  const race = results[name];
  const page = renderRacePage(race, isStrict);
  expect(page).toContain(`<title>${headline}: selling the last ticket</title>`);
  expect(headline === "Passed").toBe(isPassingRace(race, isStrict));
  const verdicts = buildRaceReport(race, isStrict).passes.map(({ verdict }) => verdict);
  expect(verdicts).not.toEqual([]);
  for (const verdict of verdicts) {
    expect(renderRaceText(race, 100, isStrict)).toContain(` ${verdict}\n`);
    expect(page).toContain(`>${verdict}</span></dd>`);
  }
});

test("the bytes of a page do not depend on the order of a result's keys", () => {
  const { schema, ...rest } = results.broken;
  expect(renderRacePage({ ...rest, schema })).toBe(renderRacePage(results.broken));
});

test("a race without a title is named after its calls", () => {
  const page = renderRacePage({ ...results.broken, title: "" });
  expect(page).toContain("<title>Failed: the race between ana and ben</title>");
});
