import { expect, test } from "vitest";
import { sampleResults } from "../page/sample-results.testing.ts";
import { decodeResult, encodeResult } from "../stored-result.ts";
import { renderRaceText } from "./text.ts";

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
