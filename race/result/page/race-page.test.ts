import { expect, onTestFinished, test, vi } from "vitest";
import { parseCall } from "../../front-ends/applications/parse-call.ts";
import { renderRaceText } from "../text/text.ts";
import { isPassingRace } from "../verdict.ts";
import { renderRacePage } from "./race-page.ts";
import { buildRaceReport } from "./report-data.ts";
import { sampleResults } from "./sample-results.testing.ts";

test.for([
  ["passing", false, "Passed"],
  ["broken", false, "Failed"],
  ["overlap", false, "Failed"],
  ["brokenAtSecondLevel", false, "Failed"],
  ["blocked", false, "Failed"],
  ["deadlock", false, "Passed"],
  ["deadlock", true, "Failed"],
  ["stoppedAtFirstViolation", false, "Failed"],
  ["undecided", false, "Not decided"],
  ["nondeterministic", false, "Not decided"],
  ["empty", false, "Not decided"],
  ["overlapUndecided", false, "Not decided"],
] as const)(
  'the HTML report for the sample result "%s" (strict: %s) has the headline "%s"',
  ([name, isStrict, headline]) => {
    const race = sampleResults[name];
    const page = renderRacePage(race, isStrict);
    expect(page).toContain(`<title>${headline}: selling the last ticket</title>`);
    expect(headline === "Passed").toBe(isPassingRace(race, isStrict));
    const verdicts = buildRaceReport(race, isStrict).passes.map(({ verdictText }) => verdictText);
    expect(verdicts).not.toEqual([]);
    // Both reports leave out a first pass that holds, if the second fails.
    for (const verdict of verdicts.slice(name.startsWith("overlap") ? 1 : 0)) {
      expect(page).toContain(`>${verdict}</span></dd>`);
      expect(renderRaceText(race, 100, isStrict)).toContain(` ${verdict}\n`);
    }
  },
);

test("the HTML report is byte-identical regardless of the key order in the race result", () => {
  const { schema, ...rest } = sampleResults.broken;
  expect(renderRacePage({ ...rest, schema })).toBe(renderRacePage(sampleResults.broken));
});

test("the HTML report of a race without a title is titled with the names of its calls", () => {
  const page = renderRacePage({ ...sampleResults.broken, title: "" });
  expect(page).toContain("<title>Failed: the race between ana and ben</title>");
});

test("the HTML report shows an application's requests as text, without headers or absolute paths", () => {
  // The real directory may have a space, which would split the command's word.
  const cwd = vi.spyOn(process, "cwd").mockReturnValue("/usr/shop");
  onTestFinished(() => cwd.mockRestore());
  const calls = [
    parseCall("ana", 'POST /buy {"note": "<b>{{TOKEN}}"}', [["authorization", "secret"]]),
    parseCall("ben", "$ /usr/bin/env /usr/shop/bin/buy /shop/orders > /dev/null", []),
  ];
  const page = renderRacePage(sampleResults.broken, false, { calls });
  expect(page).toContain('<code>ana: POST /buy {"note": "&lt;b&gt;{{TOKEN}}"}</code>');
  expect(page).toContain("<code>ben: $ env bin/buy /shop/orders &gt; /dev/null</code>");
  expect(page).not.toContain("secret");
});
