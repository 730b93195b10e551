import { readdirSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { decodeManifest } from "@receipts/formats/engine/manifest.ts";
import { expect, test } from "vitest";
import { compile } from "./compile.ts";
import { libraryExternals } from "./evaluate/externals.ts";
import { testPackage } from "./evaluate/package-tests.ts";
import { collectFailures } from "./evaluate/test-lines.ts";

// The language's own tests, which are also a demo. The run language/conformance takes them together, on
// JavaScript's stack; here each package is compiled alone, and runs on the machine's stack.

const directory = join(import.meta.dirname, "../../content/demos/language");
const files = readdirSync(directory)
  .filter((name) => name.endsWith(".bosatsu"))
  .sort();

const silentHost = { write: () => undefined, read: () => new Uint8Array(0) };

test("there are more than 15 conformance files", () => expect(files.length).toBeGreaterThan(15));

test.each(files)("%s", (name) => {
  const source = { path: name, text: readFileSync(join(directory, name), "utf8") };
  const { packages, problems } = compile([source]);
  expect(problems).toEqual([]);
  const own = packages.find(({ resolved }) => resolved.path === name);
  if (own === undefined) throw new Error(`${name} is not there`);
  const host = { externals: libraryExternals(() => {}), prog: silentHost, deep: true };
  const outcome = testPackage(own, packages, host);
  if (outcome.tag !== "tested") throw new Error(JSON.stringify(outcome));
  expect(collectFailures(outcome.lines)).toEqual([]);
});

test("the manifest runs every conformance file", () => {
  const manifest = readFileSync(join(directory, "../../../deploy-manifest.json"), "utf8");
  const row = decodeManifest(manifest).runs.find(({ id }) => id === "language/conformance");
  expect(row?.materials.map(({ name }) => basename(name)).sort()).toEqual(files);
  expect(row?.exitCode).toBe(0);
});
