import { expect, test } from "vitest";
import { fixtureLines } from "./fixture-files.ts";
import { installedPackages } from "./installed-packages.ts";
import { exportsOf } from "./package-exports.ts";

const names = ["yichus", "evenly", "receipts", "@receipts/astro"] as const;
const { directoryOf } = installedPackages(...names);

test("the packed packages keep every released command, entry point, value and type", () => {
  const current = new Set(names.flatMap((name) => exportsOf(directoryOf(name))));
  expect(fixtureLines("exports.txt").filter((line) => !current.has(line))).toEqual([]);
});
