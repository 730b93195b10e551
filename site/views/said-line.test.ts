import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { saidLine } from "./said-line.ts";

/** What was accepted of a run, with the number shown as `[…]`. */
function said(run: string, name: string, pointer: string): string {
  const read = (file: string) => readFileSync(`accepted/${run}/${file}`, "utf8");
  const line = saidLine({ name, text: read(name), printed: read("stdout.txt") }, pointer);
  return line === undefined ? "" : `${line.file}: ${line.before}[${line.said}]${line.after}`;
}

test.each([
  ["admission/escrow", "admission.json/admitted", "[5] admitted, 3 deferred, 0 inconclusive."],
  ["interleaving/overtaking", "interleaving.json/properties/0/interleavings", "(broken by [1] of"],
  ["interleaving/overtaking", "interleaving.json/explored/interleavings", "by 1 of [56])"],
  ["ledger/verify-clean", "verification.json/scanned/postings", "10 journals, [34] postings"],
  ["race/last-ticket", "race.json/levels/0/broken", "read committed   BROKEN in [22] of 24"],
  [
    "race/last-ticket",
    "race.json/levels/2/orders",
    "serializable     the rule holds in all [24] interleavings; 22 need a retry (serialization failure)",
  ],
])("%s printed what %s holds", (run, place, expected) => {
  const [name = "", ...pointer] = place.split("/");
  const line = said(run, name, `/${pointer.join("/")}`);
  expect(line).toMatch(/^stdout\.txt: /);
  expect(line).toContain(expected);
});

test.each([
  ["whose value it is", "/keys/0/initial", '"key": "A",\n"initial": ["200"],'],
  ["how a list begins", "/operations", '"operations": [[]'],
  ["what an object is called", "/rounds/serial", '"rounds": {\n  "serial": [5],'],
])("a value that is not printed shows %s", (_, pointer, expected) => {
  expect(said("admission/escrow", "admission.json", pointer)).toBe(`admission.json: ${expected}`);
});

test("another number in the same sentence is not taken for it", () => {
  const text = '{\n  "scanned": {\n    "journals": 11\n  }\n}\n';
  const line = saidLine(
    { name: "v.json", text, printed: "scanned 10 journals" },
    "/scanned/journals",
  );
  expect(line?.file).toBe("v.json");
});

test("a pointer that leads nowhere has no line", () => {
  expect(said("admission/escrow", "admission.json", "/nothing")).toBe("");
});
