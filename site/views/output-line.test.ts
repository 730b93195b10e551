import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { findOutputLine } from "./output-line.ts";

/** Formats the line of a run's accepted output that holds a value, with the value in brackets. */
function formatOutputLine(run: string, name: string, pointer: string): string {
  const read = (file: string) => readFileSync(`accepted/${run}/${file}`, "utf8");
  const line = findOutputLine({ name, text: read(name), stdout: read("stdout.txt") }, pointer);
  return line === undefined ? "" : `${line.file}: ${line.before}[${line.value}]${line.after}`;
}

test.each([
  ["admission/escrow", "admission.json/admitted", "[5] admitted, 3 deferred, 0 inconclusive."],
  ["interleaving/overtaking", "interleaving.json/properties/0/interleavings", "(broken by [1] of"],
  ["interleaving/overtaking", "interleaving.json/explored/interleavings", "by 1 of [56])"],
  ["ledger/verify-clean", "verification.json/scanned/postings", "10 journals, [34] postings"],
  ["race/ledger-overtaken", "race.json/levels/0/broken", "read committed   BROKEN in [8] of 36"],
  ["race/ledger-overtaken", "race.json/levels/0/orders", "BROKEN in 8 of [36] interleavings"],
])(
  "finds the stdout line in which the run %s printed the JSON value at %s",
  (run, location, expected) => {
    const [name = "", ...pointer] = location.split("/");
    const line = formatOutputLine(run, name, `/${pointer.join("/")}`);
    expect(line).toMatch(/^stdout\.txt: /);
    expect(line).toContain(expected);
  },
);

test.each([
  [
    "the value with the preceding fields of its object",
    "/keys/0/initial",
    '"key": "A",\n"initial": ["200"],',
  ],
  ["the first line of the list", "/operations", '"operations": [[]'],
  [
    "the value with the key of its enclosing object",
    "/rounds/serial",
    '"rounds": {\n  "serial": [5],',
  ],
])(
  "for a value that is not in stdout, findOutputLine returns %s from the JSON output",
  (_, pointer, expected) => {
    expect(formatOutputLine("admission/escrow", "admission.json", pointer)).toBe(
      `admission.json: ${expected}`,
    );
  },
);

test("falls back to the JSON output when the printed line has a different number", () => {
  const text = '{\n  "scanned": {\n    "journals": 11\n  }\n}\n';
  const line = findOutputLine(
    { name: "v.json", text, stdout: "scanned 10 journals" },
    "/scanned/journals",
  );
  expect(line?.file).toBe("v.json");
});

test("returns no line for a pointer that matches nothing", () => {
  expect(formatOutputLine("admission/escrow", "admission.json", "/nothing")).toBe("");
});
