import { createHash } from "node:crypto";
import { decodeManifest } from "@receipts/formats/engine/manifest.ts";
import { expect, test } from "vitest";
import { isJson, isPicture, isTable } from "./media.ts";
import { pictureSize } from "./picture-size.ts";
import { productOf } from "./results.ts";
import { namedRun, runsReader } from "./runs.ts";

/** A PNG of one pixel: its bytes are no UTF-8. */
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
const runs = runsReader((name) => texts.get(name));
const read = (name: string) => {
  if (name === "artifacts/cities/plot/plot.png") return png;
  return name.endsWith(".csv") ? new TextEncoder().encode("a\n1\n") : undefined;
};

test("a picture has the digest and the size of its own bytes", async () => {
  const asked = { name: undefined, fits: isPicture, kind: "picture" };
  const file = await productOf(read, namedRun(runs(), "cities/plot").run, asked);
  expect(file.sha256).toBe(createHash("sha256").update(png).digest("hex"));
  expect(file.bytes).toEqual(png);
  expect(pictureSize(file.bytes, file.mediaType)).toEqual({ width: 1, height: 1 });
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
])("%s: a page that asks for what is not there is told so", async (id, asked, said) => {
  const found = productOf(read, namedRun(runs(), id).run, asked, "/a/: <It>");
  await expect(found).rejects.toThrow(said);
  await expect(found).rejects.toThrow("/a/: <It>: ");
});

test("a run that is not in the manifest is told with those that are", () => {
  expect(() => namedRun(runs(), "cities/plan", "/a/: <It>")).toThrow(
    '/a/: <It>: unknown run "cities/plan". Runs in the manifest: cities/plot, cities/lost',
  );
});

test("a run without a verdict is unknown, and a change of the texts is seen", () => {
  expect(runs().map(({ verdict }) => verdict)).toEqual(["good", "unknown"]);
  const { runs: all } = decodeManifest(manifest);
  texts.set(
    "deploy-manifest.json",
    JSON.stringify({ schema: "receipts.manifest/1", runs: all.slice(1) }),
  );
  expect(runs().map((each) => each.run.id)).toEqual(["cities/lost"]);
  texts.set("deploy-manifest.json", manifest);
});

test("before a first rerun there is nothing to show", () => {
  expect(runsReader(() => undefined)).toThrow("deploy-manifest.json is missing");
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
])("%s says how large it is", (text, size) => {
  expect(pictureSize(new TextEncoder().encode(text), "image/svg+xml")).toEqual(size);
});
