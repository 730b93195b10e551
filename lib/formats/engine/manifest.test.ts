import { describe, expect, test } from "vitest";
import { decodeManifest, encodeCurrentManifest, encodeManifest } from "./manifest.ts";
import { manifestVersion } from "./manifest-versions.ts";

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

  test("keeps the version that it declares, until it is saved", () => {
    const manifest = decodeManifest(manifestText(run));
    expect(decodeManifest(encodeManifest(manifest)).schema).toBe("receipts.manifest/1");
    expect(decodeManifest(encodeCurrentManifest(manifest)).schema).toBe(manifestVersion);
  });

  test.for([
    ["two runs with the same id", manifestText(run, run), "duplicate run ID demo/one"],
    ["an id that looks like a flag", manifestText({ ...run, id: "--all" }), "lower-case words"],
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
