import { execFileSync } from "node:child_process";
import { expect, test } from "vitest";
import { formatCommandLines } from "./command-lines.ts";

const cases: readonly (readonly [readonly string[], string])[] = [
  [["yichus", "check"], "yichus check"],
  [["evenly", "apply", "events.json", "--data", "x"], "evenly apply events.json \\\n  --data x"],
  [["yichus", "--version"], "yichus \\\n  --version"],
  [["yichus", "a b", "it's"], "yichus 'a b' 'it'\\''s'"],
  [
    ["yichus", "admit", "a-file-of-some-length.bosatsu", "another-file-of-some-length.bosatsu"],
    "yichus admit a-file-of-some-length.bosatsu \\\n  another-file-of-some-length.bosatsu",
  ],
];

test.each(cases)("formats the command %j as shell lines", (command, expected) => {
  expect(formatCommandLines(command).join("\n")).toBe(expected);
});

test("formatCommandLines wraps before an argument that would exceed the column limit", () => {
  const args = ["yichus", "admit", "ledger.bosatsu", "ledger.spec.bosatsu", "--batch", "b.json"];
  expect(formatCommandLines(args, 32)).toEqual([
    "yichus admit ledger.bosatsu \\",
    "  ledger.spec.bosatsu \\",
    "  --batch b.json",
  ]);
});

test("formatCommandLines quotes the arguments so that a shell reads them back unchanged", () => {
  const args = ["it's", "a b", "$HOME", "--x", "*", "日本", "", "long".repeat(20)];
  const script = formatCommandLines(["printf", "%s\\n", ...args]).join("\n");
  expect(execFileSync("sh", ["-c", script]).toString()).toBe(`${args.join("\n")}\n`);
});
