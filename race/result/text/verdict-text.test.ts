import { expect, test } from "vitest";
import { sampleResults } from "../page/sample-results.testing.ts";
import type { RaceResult } from "../race-result.ts";
import { decodeResult, encodeResult } from "../stored-result.ts";
import { renderFailureText, renderRaceText } from "./text.ts";

const timeout = "timeouts are not explored, and ana reached its statement timeout";

// The reasons are written out as literals, because stored results contain these exact texts.
test.for([
  ["the bound of 3 orders is reached", "BROKEN, not counted"],
  ["stopped at the first violation", "BROKEN, not counted"],
  ["ana is not deterministic: it sends a statement only in some runs", "NOT DECIDED"],
  ["ben is not deterministic: it sends a statement only in some runs", "NOT DECIDED"],
  [`${timeout}: select 'ben is not deterministic: no'`, "BROKEN, not counted"],
] as const)(
  "a violation in a stored race that stopped early with the reason %j is reported as %s",
  ([text, verdict]) => {
    const levels = sampleResults.stoppedAtFirstViolation.levels.map((level) => ({
      ...level,
      undecided: text,
    }));
    const stored = encodeResult({ ...sampleResults.stoppedAtFirstViolation, levels });
    expect(renderRaceText(decodeResult(stored), 100)).toContain(`${verdict}: ${text}`);
  },
);

test("the reason for a nondeterministic call is printed without the select lists of its statements", () => {
  const columns = Array.from({ length: 20 }, (_, index) => `column_${index}`).join(", ");
  const format = (list: string) =>
    `ana is not deterministic: it sent another statement the next time: select ${list} from users, then select ${list} from orders`;
  const race = sampleResults.nondeterministic;
  const levels = race.levels.map((level) => ({ ...level, undecided: format(columns) }));
  expect(renderRaceText({ ...race, levels }, 100)).toContain(`NOT DECIDED: ${format("…")}\n`);
});

const overlap = "with overlapping autocommit writes:";

type SampleName = keyof typeof sampleResults;

test.for<[SampleName, SampleName, boolean, readonly string[]]>([
  ["passing", "passing", true, ["good", `${overlap} good`]],
  ["passing", "broken", false, [`${overlap} BROKEN`]],
  ["passing", "nondeterministic", false, [`${overlap} NOT DECIDED`]],
  ["passing", "deadlock", false, ["good", `${overlap} the rule holds`]],
  ["passing", "deadlock", true, [`${overlap} FAILED`]],
  ["deadlock", "deadlock", true, ["FAILED"]],
  ["deadlock", "broken", true, [`${overlap} BROKEN`]],
  ["passing", "undecided", false, [`${overlap} NOT DECIDED`]],
  ["empty", "passing", false, ["NOT DECIDED"]],
])(
  "a level whose passes are %s and %s (strict: %s) has the verdicts %j",
  ([first, second, isStrict, verdicts]) => {
    const text = renderRaceText(joinPasses(first, second), 100, isStrict);
    const lines = text.match(/(?<=^read committed {3}).*|with overlapping.*/gm);
    expect(lines).toEqual(verdicts.map((verdict) => expect.stringMatching(`^${verdict}`)));
  },
);

test("the error of a test describes an undecided first pass, and not the second that passes", () => {
  expect(renderFailureText(joinPasses("empty", "passing"), 100)).toBe(
    "The race between ana and ben is not decided: the application polls\n",
  );
});

/** Returns the second sample, with the verdict of the first as its first pass. */
function joinPasses(first: SampleName, second: SampleName): RaceResult {
  const race = sampleResults[second];
  const levels = sampleResults[first].levels.map((level) => ({
    ...level,
    overlap: race.levels[0],
  }));
  return { ...race, levels };
}
