import { beforeAll, expect, test } from "vitest";
import { fixtureLines, listReleasesWith } from "./fixture-files.ts";
import { installedPackages } from "./installed-packages.ts";
import { exportsOf } from "./package-exports.ts";

const names = ["yichus", "evenly", "receipts", "@receipts/astro"] as const;
const { directoryOf } = installedPackages(...names);

let current: ReadonlySet<string>;
beforeAll(() => {
  current = new Set(names.flatMap((name) => exportsOf(directoryOf(name))));
});

test.each(listReleasesWith("exports.txt"))(
  "the packed packages keep every command, entry point, value and type of release %s",
  (release) => {
    expect(fixtureLines(`${release}/exports.txt`).filter((line) => !current.has(line))).toEqual([]);
  },
);
