import { execFileSync } from "node:child_process";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { fromMarkdown } from "mdast-util-from-markdown";
import { expect, test } from "vitest";
import { createFileChange, type RunChange } from "../accept/changes.ts";
import { formatResults, type PullRequestResults } from "./text.ts";

function createChange(at: number, texts: readonly [string, string]): RunChange {
  const run: Run = {
    id: `many/run-${at}`,
    title: { en: "A run" },
    directory: "data",
    command: ["sh"],
    exitCode: 0,
    materials: [],
    products: [],
    byproducts: [],
    requires: [],
    pages: [],
  };
  const [before, after] = texts.map((text) => Buffer.from(text));
  const outputs = [createFileChange(`accepted/${run.id}/out.txt`, "places", [before, after])];
  return { run, verdict: "bad", inputs: [], outputs };
}

const chars = (text: string) => text.length;

test.for([
  ["characters", chars],
  ["bytes", (text: string) => Buffer.byteLength(text)],
] as const)("the text never has more %s than its limit", ([, measure]) => {
  const changes = Array.from({ length: 100 }, (_, at) => {
    const wide = "あ".repeat(at * 20);
    return createChange(at, [`${wide}\n`, `${wide}!\n`]);
  });
  const results: PullRequestResults = {
    commit: "c".repeat(40),
    projectPath: ".",
    runs: [],
    changes,
  };
  const whole = formatResults(results, { max: 10 ** 7, measure, more: "" });
  expect(whole).not.toContain("No room");
  for (const max of [3000, 8000, 40_000, measure(whole) - 1]) {
    const text = formatResults(results, { max, measure, more: "in the summary" });
    expect(measure(text)).toBeLessThanOrEqual(max);
    expect(text).toMatch(/Omitted for length: `many\/run-\d+`.* in the summary\.\n$/);
  }
});

test("a very long line and a binary file stay within the size limit", () => {
  const line = createChange(1, ["x".repeat(10 ** 6), "y".repeat(10 ** 6)]);
  const picture = createChange(2, ["\0one", "\0two"]);
  const results: PullRequestResults = {
    commit: "c",
    projectPath: ".",
    runs: [],
    changes: [line, picture],
  };
  const text = formatResults(results, { max: 65_536, measure: chars, more: "" });
  expect(text.length).toBeLessThan(2000);
  expect(text).toContain("run-2/out.txt`: ");
});

test("text from a program is escaped, so it forms no fence, table or mention", () => {
  const change = createChange(1, ["a\n", "```\n@somebody ```` #1\n"]);
  const [result] = [
    createFileChange("accepted/a.json", "places", [
      Buffer.from('{"a|b\\n``c`": 1}'),
      Buffer.from('{"a|b\\n``c`": "@x"}'),
    ]),
  ];
  const both = { ...change, outputs: [...change.outputs, result] };
  const text = formatResults(
    {
      commit: "c",
      projectPath: ".",
      runs: [{ id: "a/b", verdict: "fail", findings: [{ name: "n", message: "@me\n# x" }] }],
      changes: [both],
    },
    { max: 65_536, measure: chars, more: "" },
  );
  expect(text).toContain('| ``` /a\\|b ``c` ``` | `1` | `"@x"` |');
  expect(text.match(/^```/gm)?.length).toBe(4);
  expect(text).toContain("- **fail** `a/b`: n @<!-- -->me \\#<!-- --> x");
});

const formatChange = (change: RunChange) =>
  formatResults(
    { commit: "c", projectPath: ".", runs: [], changes: [change] },
    { max: 65_536, measure: chars, more: "" },
  );

test.for(["cat n.txt | wc -l", "two  spaces\tand a tab", "it's $HOME \\|", "a\n```\n@b", ""])(
  "a shell reads the argument %j back from the command in the comment",
  (argument) => {
    const change = createChange(1, ["a\n", "b\n"]);
    const run: Run = { ...change.run, directory: ".", command: ["printf", "<%s>", argument] };
    const { children } = fromMarkdown(formatChange({ ...change, run }));
    const shown = children.find((node) => node.type === "code")?.value ?? "";
    expect(execFileSync("sh", ["-c", shown], { encoding: "utf8" })).toBe(`<${argument}>`);
  },
);

test("changed values are counted and listed once, whatever their keys are called", () => {
  const toJson = (n: number) =>
    Buffer.from(JSON.stringify({ keys: { C: n }, status: n, changed: n }));
  const outputs = [createFileChange("accepted/a|b.json", "places", [toJson(3), toJson(4)])];
  const text = formatChange({ ...createChange(1, ["", ""]), outputs });
  expect(text).toContain("1 run: 1 changed, 0 new; 3 values changed.");
  expect(text).toContain("**Output** `accepted/a|b.json`");
  expect(text).toContain("| `/keys/C` | `3` | `4` |");
  expect(text).not.toMatch(/escrow|balance|verdict/i);
});
