import { readdirSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { decodeManifest } from "@receipts/formats/engine/manifest.ts";
import { expect, test } from "vitest";
import { includesNightly } from "../../tests/support/nightly.ts";
import { compile } from "./compile.ts";
import { createLibraryExternals } from "./evaluate/externals.ts";
import { testPackage } from "./evaluate/package-tests.ts";
import { collectFailures } from "./evaluate/test-lines.ts";

// Runs the conformance tests, which are written in Bosatsu and double as a demo. The site's build (the run
// `language/conformance` in deploy-manifest.json) executes them together on the JavaScript stack. Here each package is
// compiled alone and runs on the explicit-stack interpreter.

const directory = join(import.meta.dirname, "../../content/demos/language");
const files = readdirSync(directory)
  .filter((name) => name.endsWith(".bosatsu"))
  .sort();

const silentHost = { write: () => undefined, read: () => new Uint8Array(0) };

test("there are more than 15 conformance files", () => expect(files.length).toBeGreaterThan(15));

/** The build runs these too, so only their repeat on the explicit stack is nightly. */
const slowFiles = /^(library-json|predef-dict|predef-list)\./;
const testedFiles = files.filter((name) => includesNightly || !slowFiles.test(name));

test.each(testedFiles)("the Bosatsu tests in %s pass", (name) => {
  const source = { path: name, text: readFileSync(join(directory, name), "utf8") };
  const { packages, problems } = compile([source]);
  expect(problems).toEqual([]);
  const checkedPackage = packages.find(({ resolved }) => resolved.path === name);
  if (checkedPackage === undefined) throw new Error(`${name} is not there`);
  const host = {
    externals: createLibraryExternals(() => {}),
    prog: silentHost,
    useExplicitStack: true,
  };
  const outcome = testPackage(checkedPackage, packages, host);
  if (outcome.tag !== "tested") throw new Error(JSON.stringify(outcome));
  expect(collectFailures(outcome.lines)).toEqual([]);
});

test("the manifest runs every conformance file", () => {
  const manifest = readFileSync(join(directory, "../../../deploy-manifest.json"), "utf8");
  const run = decodeManifest(manifest).runs.find(({ id }) => id === "language/conformance");
  // `materials` is the manifest's key for the input files of a run.
  expect(run?.materials.map(({ name }) => basename(name)).sort()).toEqual(files);
  expect(run?.exitCode).toBe(0);
});
