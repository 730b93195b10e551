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
  "0.2.0",
  "0.3.0",
  "0.4.0",
  "0.6.0",
  "0.7.0",
  "0.8.0",
  "0.9.0",
  "0.10.0",
  "0.11.0",
  "0.12.0",
  "0.14.0",
])(
  "the packed packages keep every command, entry point, value and type of release %s",
  (release) => {
    expect(fixtureLines(`${release}/exports.txt`).filter((line) => !current.has(line))).toEqual([]);
  },
);
