import type { Manifest, Run } from "@receipts/formats/engine/manifest.ts";
import { expect, test } from "vitest";
import { findConflictLine, findEditedLine } from "./conflict-markers.ts";
import { mergeManifests } from "./merge-manifests.ts";

function run(id: string, fields: Partial<Run> = {}): Run {
  return {
    id,
    title: { en: id },
    directory: ".",
    command: ["true"],
    exitCode: 0,
    materials: [input("in.csv", "0")],
    products: [],
    byproducts: [],
    requires: [],
    pages: [],
    ...fields,
  };
}

function input(name: string, digit: string): Run["materials"][number] {
  return { name, digest: { sha256: digit.repeat(64) }, bytes: Number(digit) };
}

const manifest = (runs: readonly Run[]): Manifest => ({
  schema: "receipts.manifest/1",
  runs: [...runs],
});
const [a, b, c] = [run("x/a"), run("x/b"), run("x/c")];
const accepted = (digit: string) => run("x/a", { materials: [input("in.csv", digit)] });
const moreInputs = run("x/a", { materials: [input("in.csv", "0"), input("more.csv", "0")] });

type Runs = readonly Run[];

test.for<[name: string, ours: Runs, theirs: Runs, merged: Runs]>([
  ["both branches add a run", [a, b], [a, c], [a, b, c]],
  ["theirs adds a run before an old one", [a, b], [c, a], [c, a, b]],
  ["both add the same run", [a, b], [a, b], [a, b]],
  ["one removes a run that the other only accepted again", [b], [accepted("1")], [b]],
  ["only theirs accepts a new result", [a], [accepted("1")], [accepted("1")]],
  ["both accept a new result", [accepted("1")], [accepted("2")], [accepted("1")]],
  ["ours accepts a result and theirs adds an input", [accepted("1")], [moreInputs], [moreInputs]],
  ["ours adds an input and theirs accepts a result", [moreInputs], [accepted("1")], [moreInputs]],
  [
    "they change different fields",
    [run("x/a", { exitCode: 1 })],
    [run("x/a", { command: ["false"] })],
    [run("x/a", { exitCode: 1, command: ["false"] })],
  ],
])("manifests merge when %s", ([, ours, theirs, merged]) => {
  expect(mergeManifests(manifest([a]), manifest(ours), manifest(theirs)).runs).toEqual(merged);
});

test.for<[message: string, ours: Runs, theirs: Runs]>([
  [
    'both branches changed "exitCode" of x/a',
    [run("x/a", { exitCode: 1 })],
    [run("x/a", { exitCode: 2 })],
  ],
  ['both branches changed "command" of x/b', [a, b], [a, run("x/b", { command: ["false"] })]],
  ["one branch removed x/a, and the other changed it", [], [moreInputs]],
])("the merge is refused with: %s", ([message, ours, theirs]) => {
  expect(() => mergeManifests(manifest([a]), manifest(ours), manifest(theirs))).toThrow(message);
});

test("conflict markers and later edits are located in a file with CRLF line endings", () => {
  const text = "{\r\n<<<<<<< HEAD\r\n1\r\n||||||| base\r\n=======\r\n2\r\n>>>>>>> other\r\n}\r\n";
  const versions = ["{\n1\n}\n", "{\n2\n}\n"];
  expect([findConflictLine(text), findConflictLine('  "<<<<<<< a"')]).toEqual([2, undefined]);
  expect(findEditedLine(text, versions)).toBeUndefined();
  expect(findEditedLine(text.replace("2", "3"), versions)).toBe(6);
});

test("inputs that accept found on both branches of an observed run are all kept", () => {
  const reading = (...names: readonly string[]) =>
    manifest([run("x/a", { observed: true, materials: names.map((name) => input(name, "0")) })]);
  const merged = mergeManifests(reading("a", "gone"), reading("a", "b"), reading("a", "c", "gone"));
  expect(merged).toEqual(reading("a", "b", "c"));
});

test("a merge withholds the files that either branch withheld, unless one published them", () => {
  const listing = (...withheld: string[]) => ({ ...manifest([]), withheld });
  const merged = mergeManifests(listing("a", "b"), listing("a", "c"), listing("a", "b", "d"));
  expect(merged.withheld).toEqual(["a", "c", "d"]);
});
