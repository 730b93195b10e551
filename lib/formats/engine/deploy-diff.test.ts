import { describe, expect, test } from "vitest";
import { decodeDeployedManifest, diffManifests, encodeDeployDiff } from "./deploy-diff.ts";
import type { Manifest, Run } from "./manifest.ts";

const digest = (letter: string) => ({ sha256: letter.repeat(64) });

const run: Run = {
  id: "demo/one",
  title: { en: "One", ja: "一" },
  directory: "content",
  command: ["yichus", "admit"],
  exitCode: 0,
  materials: [{ name: "a.json", digest: digest("a") }],
  products: [{ name: "out.json", mediaType: "application/json", digest: digest("b") }],
  byproducts: [{ name: "stdout", digest: digest("c") }],
  requires: [],
  pages: ["/one"],
};

const manifest = (...runs: readonly Run[]): Manifest => ({
  schema: "receipts.manifest/1",
  runs: [...runs],
});

/** Returns one line for each change between two versions of a run. */
function describeChanges(before: Run, after: Run): readonly string[] {
  const { runs } = diffManifests(manifest(before), manifest(after));
  return runs.flatMap((each) =>
    each.changes.map(({ part, name, before, after }) => `${part} ${name}: ${before} → ${after}`),
  );
}

describe("diffing one run between two manifests", () => {
  const [a, b, c, d] = ["a", "b", "c", "d"].map((letter) => letter.repeat(64));
  const outputFile = { name: "out.json", mediaType: "application/json" };
  test.for<readonly [string, Partial<Run>, readonly string[]]>([
    ["no changes for an identical run", {}, []],
    [
      "no changes if only an input's size differs",
      { materials: [{ name: "a.json", digest: digest("a"), bytes: 5 }] },
      [],
    ],
    [
      "a changed title",
      { title: { en: "Two", ja: "一" } },
      ['row title: {"en":"One","ja":"一"} → {"en":"Two","ja":"一"}'],
    ],
    ["a changed directory", { directory: "site" }, ['row directory: "content" → "site"']],
    [
      "a changed command",
      { command: ["evenly", "verify"] },
      ['row command: ["yichus","admit"] → ["evenly","verify"]'],
    ],
    ["a changed exit code", { exitCode: 1 }, ["row exitCode: 0 → 1"]],
    ["changed requirements", { requires: ["postgres"] }, ['row requires: [] → ["postgres"]']],
    ["changed pages", { pages: [] }, ['row pages: ["/one"] → []']],
    [
      "an added browser worker",
      { browser: { worker: "solver" } },
      ['row browser: null → {"worker":"solver"}'],
    ],
    [
      "a changed input digest",
      { materials: [{ name: "a.json", digest: digest("d") }] },
      [`material a.json: ${a} → ${d}`],
    ],
    [
      "a changed output digest",
      { products: [{ ...outputFile, digest: digest("d") }] },
      [`product out.json: ${b} → ${d}`],
    ],
    [
      "a changed stdout digest",
      { byproducts: [{ name: "stdout", digest: digest("d") }] },
      [`byproduct stdout: ${c} → ${d}`],
    ],
    ["a removed output digest", { products: [outputFile] }, [`product out.json: ${b} → null`]],
    [
      "a replaced input, with the new file first",
      { materials: [{ name: "b.json", digest: digest("b") }] },
      [`material b.json: null → ${b}`, `material a.json: ${a} → null`],
    ],
    [
      "several changes in order: run fields, inputs, outputs, streams",
      { exitCode: 2, materials: [], products: [], byproducts: [] },
      [
        "row exitCode: 0 → 2",
        `material a.json: ${a} → null`,
        `product out.json: ${b} → null`,
        `byproduct stdout: ${c} → null`,
      ],
    ],
  ])("reports %s", ([, changed, expected]) => {
    expect(describeChanges(run, { ...run, ...changed })).toEqual(expected);
  });
});

describe("diffing two manifests", () => {
  const runWithId = (id: string, exitCode = 0): Run => ({ ...run, id, exitCode });
  test.for<readonly [string, Manifest | undefined, Manifest, readonly string[], number]>([
    [
      "reports every run as added if there is no previous manifest",
      undefined,
      manifest(runWithId("a"), runWithId("b")),
      ["added a", "added b"],
      0,
    ],
    [
      "reports nothing if the runs are only reordered",
      manifest(runWithId("a"), runWithId("b")),
      manifest(runWithId("b"), runWithId("a")),
      [],
      2,
    ],
    [
      "lists added and changed runs in manifest order, then removed runs",
      manifest(runWithId("gone"), runWithId("same"), runWithId("other"), runWithId("past")),
      manifest(runWithId("new"), runWithId("other", 1), runWithId("same")),
      ["added new", "changed other", "removed gone", "removed past"],
      1,
    ],
  ])("%s", ([, before, after, expected, unchanged]) => {
    const diff = diffManifests(before, after);
    expect(diff.runs.map(({ change, id }) => `${change} ${id}`)).toEqual(expected);
    expect(diff.unchanged).toBe(unchanged);
  });

  test("lists field changes only for a changed run, and not for an added or removed run", () => {
    const { runs } = diffManifests(
      manifest(runWithId("a"), runWithId("gone")),
      manifest(runWithId("a", 1), runWithId("new")),
    );
    const field = { part: "row", name: "exitCode", before: "0", after: "1" };
    expect(runs).toEqual([
      { id: "a", change: "changed", changes: [{ ...field, differences: [], differing: 0 }] },
      { id: "new", change: "added", changes: [] },
      { id: "gone", change: "removed", changes: [] },
    ]);
  });
});

describe("a deployed manifest", () => {
  test("may have fields and requirements that this commit does not know", () => {
    const later = manifest({ ...run, requires: ["gpu"], priority: 1 } as Run);
    expect(decodeDeployedManifest(JSON.stringify(later))).toMatchObject({
      runs: [{ id: run.id, priority: 1, materials: run.materials }],
    });
  });

  test.for([
    ["an unknown schema", { ...manifest(run), schema: "receipts.manifest/99" }],
    ["a run without its files", { ...manifest(), runs: [{ id: run.id }] }],
  ] as const)("is refused with %s", ([, document]) => {
    expect(() => decodeDeployedManifest(JSON.stringify(document))).toThrow();
  });
});

test("a diff with every kind of change is encoded whole", () => {
  const [materials, products, byproducts] = [[], [], []];
  const changes = diffManifests(
    manifest(run, { ...run, id: "removed" }),
    manifest({ ...run, exitCode: 1, materials, products, byproducts }, { ...run, id: "added" }),
  );
  const digests = { before: digest("a"), after: digest("b") };
  const diff = { schema: "receipts.diff/1", volatile: true, ...digests, ...changes } as const;
  expect(changes.runs.map(({ change, changes }) => [change, changes.length])).toEqual([
    ["changed", 4],
    ["added", 0],
    ["removed", 0],
  ]);
  expect(JSON.parse(encodeDeployDiff(diff))).toEqual(diff);
});
