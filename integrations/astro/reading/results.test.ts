import { createHash } from "node:crypto";
import { decodeManifest } from "@receipts/formats/engine/manifest.ts";
import { expect, test } from "vitest";
import { isJson, isPicture, isTable } from "./media.ts";
import { readPictureSize } from "./picture-size.ts";
import { selectOutput } from "./results.ts";
import { createRunsReader, findRunOrFail } from "./runs.ts";

/** A one-pixel PNG. Its bytes are not valid UTF-8. */
const png = new Uint8Array(
  Buffer.from(
    "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==",
    "base64",
  ),
);

const run = (id: string, products: readonly (readonly [string, string])[]) => ({
  id,
  title: { en: id },
  directory: ".",
  command: ["python3", "a.py"],
  exitCode: 0,
  materials: [],
  products: products.map(([name, mediaType]) => ({ name, mediaType })),
  byproducts: [],
  requires: [],
  pages: [],
});

const manifest = JSON.stringify({
  schema: "receipts.manifest/1",
  runs: [
    run("cities/plot", [
      ["plot.png", "image/png"],
      ["a.csv", "text/csv"],
      ["b.csv", "text/csv"],
    ]),
    run("cities/lost", [["lost.png", "image/png"]]),
  ],
});
const report = JSON.stringify({
  schema: "receipts.rerun/1",
  runs: [{ id: "cities/plot", verdict: "good", findings: [] }],
});
const texts = new Map([
  ["deploy-manifest.json", manifest],
  ["artifacts/rerun.json", report],
]);
const runs = createRunsReader((name) => texts.get(name));
const read = (name: string) => {
  if (name === "artifacts/cities/plot/plot.png") return png;
  return name.endsWith(".csv") ? new TextEncoder().encode("a\n1\n") : undefined;
};

test("computes a picture's digest and size from its raw bytes", async () => {
  const request = { name: undefined, fits: isPicture, kind: "picture" };
  const file = await selectOutput(read, findRunOrFail(runs(), "cities/plot").run, request);
  expect(file.sha256).toBe(createHash("sha256").update(png).digest("hex"));
  expect(file.bytes).toEqual(png);
  expect(readPictureSize(file.bytes, file.mediaType)).toEqual({ width: 1, height: 1 });
});

const table = { name: undefined, fits: isTable, kind: "table" };
const picture = { name: undefined, fits: isPicture, kind: "picture" };

test.each([
  ["cities/plot", table, 'writes more than one table. Set product="…" to one of: a.csv, b.csv'],
  [
    "cities/plot",
    { ...table, fits: isJson },
    "writes no table. Its outputs: plot.png, a.csv, b.csv",
  ],
  ["cities/plot", { ...table, name: "c.csv" }, "has no output c.csv. Its outputs: plot.png"],
  ["cities/plot", { ...picture, name: "a.csv" }, 'a.csv of "cities/plot" is text/csv'],
  ["cities/lost", picture, "artifacts/cities/lost/lost.png does not exist"],
])(
  "%s: rejects a missing, ambiguous or mistyped output with an error that names the page",
  async (id, request, message) => {
    const result = selectOutput(read, findRunOrFail(runs(), id).run, request, "/a/: <It>");
    await expect(result).rejects.toThrow(message);
    await expect(result).rejects.toThrow("/a/: <It>: ");
  },
);

test("rejects an unknown run id and lists the runs in the manifest", () => {
  expect(() => findRunOrFail(runs(), "cities/plan", "/a/: <It>")).toThrow(
    '/a/: <It>: unknown run "cities/plan". Runs in the manifest: cities/plot, cities/lost',
  );
});

test("reports a run without a verdict as unknown, and reloads when the manifest changes", () => {
  expect(runs().map(({ verdict }) => verdict)).toEqual(["good", "unknown"]);
  const { runs: all } = decodeManifest(manifest);
  texts.set(
    "deploy-manifest.json",
    JSON.stringify({ schema: "receipts.manifest/1", runs: all.slice(1) }),
  );
  expect(runs().map((each) => each.run.id)).toEqual(["cities/lost"]);
  texts.set("deploy-manifest.json", manifest);
});

test("throws if the manifest is missing", () => {
  expect(createRunsReader(() => undefined)).toThrow("deploy-manifest.json is missing");
});

test.each([
  ['<svg width="560" height="300">', { width: 560, height: 300 }],
  [
    "<?xml version='1.0'?>\n<svg xmlns='a>b' width='460.8pt' height='345.6pt'>",
    { width: 614, height: 461 },
  ],
  ['<svg viewBox="0 0 24 12.4">', { width: 24, height: 12 }],
  ['<svg width="100%" height="100%" viewBox="0,0,24,12">', { width: 24, height: 12 }],
  ['<svg stroke-width="3">', undefined],
  ["<html>", undefined],
])("reads the declared SVG size of %s", (text, size) => {
  expect(readPictureSize(new TextEncoder().encode(text), "image/svg+xml")).toEqual(size);
});
