import { describe, expect, test } from "vitest";
import { decodeManifest, encodeManifest } from "./manifest.ts";

const run = {
  id: "demo/one",
  title: { en: "One", ja: "一" },
  directory: "content/demos/demo",
  command: ["yichus", "admit"],
  exitCode: 0,
  materials: [{ name: "content/demos/demo/a.json" }],
  products: [{ name: "out.json", mediaType: "application/json" }],
  byproducts: [],
  requires: [],
  pages: [],
};

function manifestText(...runs: readonly object[]): string {
  return JSON.stringify({ schema: "receipts.manifest/1", runs });
}

describe("the manifest", () => {
  test("encodes to the same text whatever the key order, and round-trips", () => {
    const manifest = decodeManifest(manifestText(run));
    const reversed = Object.fromEntries(Object.entries(run).reverse());
    expect(encodeManifest(decodeManifest(manifestText(reversed)))).toBe(encodeManifest(manifest));
    expect(decodeManifest(encodeManifest(manifest))).toEqual(manifest);
  });

  test.for([
    ["two runs with the same id", manifestText(run, run), "duplicate run ID demo/one"],
    ["an id that looks like a flag", manifestText({ ...run, id: "--all" }), "lower-case words"],
    [
      "an id without a slash in a version 1 manifest",
      manifestText({ ...run, id: "rides" }),
      "Change the schema to receipts.manifest/6",
    ],
    ["an absolute path", manifestText({ ...run, directory: "/etc" }), "relative path"],
    [
      "a path that escapes its directory",
      manifestText({ ...run, directory: "a/../../b" }),
      "relative path",
    ],
    [
      "a path that escapes its directory after a line break",
      manifestText({ ...run, materials: [{ name: "a\n/../../../b" }] }),
      "relative path",
    ],
    [
      "a NUL in a path",
      manifestText({ ...run, products: [{ name: "a\0", mediaType: "" }] }),
      "control",
    ],
    ["a duplicate key", manifestText(run).replace("{", '{"runs": [],'), '1:44: the key "runs"'],
    [
      "a version 3 field in a version 1 manifest",
      manifestText({ ...run, observed: true }),
      'which run "demo/one" uses. Change the schema to receipts.manifest/3',
    ],
    [
      "a version 4 field in a version 3 manifest",
      manifestText({ ...run, trackedOutputs: "update" }).replace("manifest/1", "manifest/3"),
      'has no "trackedOutputs" field, which run "demo/one" uses. Change the schema to receipts.manifest/4',
    ],
    [
      "a version 5 field in a version 4 manifest",
      manifestText({
        ...run,
        observed: true,
        environment: [{ name: "REGION", inOutputs: "warn" }],
      }).replace("manifest/1", "manifest/4"),
      "Change the schema to receipts.manifest/5",
    ],
    [
      "a withheld stream in a version 1 manifest",
      manifestText({ ...run, byproducts: [{ name: "stdout", publish: "name" }] }),
      'has no "byproducts[].publish" field',
    ],
    [
      "a list of withheld files in a version 1 manifest",
      manifestText(run).replace("{", '{"withheld": ["a.csv"],'),
      'has no "withheld" field',
    ],
    [
      "an input rule in a version 4 manifest",
      manifestText({ ...run, observed: true, inputRule: "read" }).replace(
        "manifest/1",
        "manifest/4",
      ),
      "Change the schema to receipts.manifest/5",
    ],
    [
      "a withheld output in a version 1 manifest",
      manifestText({ ...run, products: [{ name: "a", mediaType: "", publish: "name" }] }),
      "Change the schema to receipts.manifest/4",
    ],
    [
      'a glob on a run without "observed": true',
      manifestText({ ...run, globs: ["*"] }),
      'run "demo/one": /runs/0: only an observed run has "globs". Add "observed": true',
    ],
    [
      "a missing field, naming the run and the field",
      manifestText(run, { ...run, id: "demo/two", requires: undefined }),
      /^run "demo\/two": \/runs\/1\/requires: this required field is missing \(array\)$/,
    ],
    [
      "a wrong value in a nested field, naming the run and the field",
      manifestText({ ...run, products: [{ name: "a", mediaType: 1 }] }),
      /^run "demo\/one": \/runs\/0\/products\/0\/mediaType: .*expected string/,
    ],
    [
      "an invalid regular expression",
      manifestText({ ...run, normalize: ["("] }),
      "regular expression",
    ],
    ["a tolerance of 100%", manifestText({ ...run, tolerance: "1" }), "a number below 1"],
    ["a backslash in a path", manifestText({ ...run, directory: "a\\b" }), "relative path"],
    ["a timestamp field", manifestText({ ...run, startedOn: "2026-01-01" }), "startedOn"],
    ["a command without a program", manifestText({ ...run, command: ["", "-c"] }), "command"],
    ["a title without any language", manifestText({ ...run, title: {} }), "at least one language"],
    [
      "a short digest",
      manifestText({ ...run, materials: [{ name: "a", digest: { sha256: "ab" } }] }),
      "64",
    ],
    [
      "an upper-case id",
      manifestText({ ...run, id: "Demo/one" }),
      /^run "Demo\/one": \/runs\/0\/id: lower-case[^\n]*$/,
    ],
    [
      "an empty run object, with a message that lists only the first five problems",
      manifestText({}),
      /^(\/runs\/0\/\w+: [^;\n]+; ){5}and \d+ more$/,
    ],
  ] as const)("rejects %s", ([, source, message]) => {
    expect(() => decodeManifest(source)).toThrow(message);
  });
});
