import { expect, test } from "vitest";
import { layoutMessages } from "../i18n/en/layout.ts";
import { tallyRuns } from "./run-tally.ts";

// The verdict "good" means that a run reproduced its accepted output, and "unavailable" that it was not executed.
test.for([
  [["good", "good"], "good", "2 runs, 2 reproduced", "結果2件（再現済み2件）"],
  [
    ["good", "recorded"],
    "good",
    "2 runs, 1 reproduced, 1 recorded",
    "結果2件（再現済み1件、事前に計測1件）",
  ],
  [["good", "unavailable"], "unavailable", "1 reproduced, 1 not run", "再現済み1件、未実行1件"],
  [["unavailable"], "unavailable", "0 reproduced, 1 not run", "再現済み0件、未実行1件"],
  [["good", "bad"], "bad", "2 runs, 1 reproduced", "結果2件（再現済み1件）"],
  [
    ["good", "fail", "unavailable"],
    "bad",
    "3 runs, 1 reproduced, 1 not run",
    "結果3件（再現済み1件、未実行1件）",
  ],
] as const)(
  'runs with the verdicts %j get the overall verdict %s and the summary "%s"',
  ([verdicts, ...expected]) => {
    const counts = tallyRuns(verdicts.map((verdict) => ({ verdict })));
    expect([
      counts.mark,
      layoutMessages.en.runSummary(counts),
      layoutMessages.ja.runSummary(counts),
    ]).toEqual(expected);
  },
);
