import { expect, test } from "vitest";
import { formatTestTimes } from "./test-times.ts";

test("the report adds up each directory, and lists directories and files from the slowest", () => {
  const lines = formatTestTimes([
    { file: "race/a.test.ts", durationMs: 20_000 },
    { file: "tests/site/b.test.ts", durationMs: 30_000 },
    { file: "race/search/c.test.ts", durationMs: 40_400 },
    { file: "tests/deploy/d.test.ts", durationMs: 9600 },
  ]);
  expect(lines.slice(1)).toEqual([
    "    60 s   60%  race/",
    "    30 s   30%  tests/site/",
    "    10 s   10%  tests/deploy/",
    "Slowest files:",
    "    40 s   40%  race/search/c.test.ts",
    "    30 s   30%  tests/site/b.test.ts",
    "    20 s   20%  race/a.test.ts",
    "    10 s   10%  tests/deploy/d.test.ts",
  ]);
});

test("the report lists only the 20 slowest files", () => {
  const times = Array.from({ length: 25 }, (_, n) => ({ file: `lib/${n}.ts`, durationMs: n }));
  const files = formatTestTimes(times).flatMap((line) => /(\d+)\.ts$/.exec(line)?.[1] ?? []);
  expect([files.length, files.at(0), files.at(-1)]).toEqual([20, "24", "5"]);
});
