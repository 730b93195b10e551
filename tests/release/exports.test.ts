import { beforeAll, expect, test } from "vitest";
import { fixtureLines } from "./fixture-files.ts";
import { installedPackages } from "./installed-packages.ts";
import { exportsOf } from "./package-exports.ts";

const names = ["yichus", "evenly", "receipts", "@receipts/astro"] as const;
const { directoryOf } = installedPackages(...names);

let current: ReadonlySet<string>;
beforeAll(() => {
  current = new Set(names.flatMap((name) => exportsOf(directoryOf(name))));
});

test.each([
  ["ebc0129", "exports.txt"],
  ["e06da01", "e06da01/exports.txt"],
  ["27229b4", "27229b4/exports.txt"],
])(
  "the packed packages keep every command, entry point, value and type of release %s",
  (_, fixture) => {
    expect(fixtureLines(fixture).filter((line) => !current.has(line))).toEqual([]);
  },
);
