import { expect, test } from "vitest";
import { mergeReasons } from "./merge-reasons.ts";

const skip = (run: string, reason: string) => ({
  run,
  sentence: `Whether ${run} reproduces: ${reason}.`,
});
const withhold = (run: string) => ({ run, sentence: `Withheld inputs of ${run}: .env.` });

test.for([
  [
    "two runs with one reason become one entry, at the position of the first",
    [skip("a/x", "no psql"), skip("b", "no R"), skip("c", "no psql")],
    ["Whether each of 2 runs reproduces: no psql. Runs: a/x, c.", "Whether b reproduces: no R."],
  ],
  [
    "an ID that is also part of a word or of the reason is replaced once",
    [skip("e", "no R here"), skip("R", "no R here")],
    ["Whether each of 2 runs reproduces: no R here. Runs: e, R."],
  ],
  [
    "an ID before a colon is replaced",
    [withhold("a"), withhold("b")],
    ["Withheld inputs of each of 2 runs: .env. Runs: a, b."],
  ],
  ["entries without a run stay apart", [{ sentence: "A." }, { sentence: "A." }], ["A.", "A."]],
] as const)("in the audit's report, %s", ([, entries, expected]) => {
  expect(mergeReasons<{ sentence: string }>(entries).map(({ sentence }) => sentence)).toEqual(
    expected,
  );
});
