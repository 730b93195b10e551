import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { base, builtFiles } from "./built-site.ts";

// The list is what a build of commit daabe73 published, without files that are named after their digest. Each
// English page and card stands for its Japanese twin too. No line is ever taken out.

test("every released page and file still has its address", () => {
  const released = readFileSync("tests/released-addresses.txt", "utf8")
    .trimEnd()
    .split("\n")
    .flatMap((name) => [name, name.replace(/^(cards\/)?en\//, "$1ja/")]);
  const built = new Set(builtFiles());
  // Crawlers read robots.txt only at a host's root.
  const expected = base === "/" ? [] : ["robots.txt"];
  expect([...new Set(released)].filter((name) => !built.has(name))).toEqual(expected);
});
