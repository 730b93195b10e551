import { expect, test } from "vitest";
import { results } from "../page/results.testing.ts";
import { renderRaceText } from "./text.ts";

const timeout = "timeouts are not explored, and ana reached its statement timeout";

// The texts are literals, because stored results contain them.
test.for([
  ["the bound of 3 orders is reached", "BROKEN, not counted"],
  ["stopped at the first violation", "BROKEN, not counted"],
  ["ana is not deterministic: it sends a statement only in some runs", "NOT DECIDED"],
  ["ben is not deterministic: it sends a statement only in some runs", "NOT DECIDED"],
  [`${timeout}: select 'ben is not deterministic: no'`, "BROKEN, not counted"],
] as const)("a violation in a race that stopped with %j is reported as %s", ([text, verdict]) => {
  const levels = results.first.levels.map((level) => ({ ...level, undecided: text }));
  expect(renderRaceText({ ...results.first, levels }, 100)).toContain(`${verdict}: ${text}`);
});
