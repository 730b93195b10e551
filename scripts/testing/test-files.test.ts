import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import path from "node:path";
import { expect, test } from "vitest";
import { findCloneProblem } from "../common/git-checks.ts";
import { inRoot, root } from "../common/paths.ts";
import { getTestSet, listTestFiles, matchesFilter, needsBuiltSite } from "./test-files.ts";

test.for([
  ["ledger/money/money.test.ts", "quick"],
  ["site/docs/docs.test.ts", "quick"],
  ["tests/programs/help.test.ts", "quick"],
  ["engine/a.e2e.test.ts", "e2e"],
  ["scripts/a.site.test.ts", "e2e"],
  ["tests/site/a.test.ts", "e2e"],
  ["tests/release/a.test.ts", "e2e"],
  ["tests/site/a.nightly.test.ts", "nightly"],
  ["tests/deploy/a.site.nightly.test.ts", "nightly"],
] as const)("%s is in the %s set", ([file, set]) => {
  expect(getTestSet(file)).toBe(set);
});

test.for([
  ["tests/deploy/a.site.test.ts", true],
  ["tests/deploy/a.site.nightly.test.ts", true],
  ["tests/deploy/a.nightly.test.ts", false],
] as const)("%s needs the built site: %s", ([file, expected]) => {
  expect(needsBuiltSite(file)).toBe(expected);
});

test.for([
  ["site/Search", true],
  ["./tests/site/", true],
  ["tests/site/search.test.ts:12", true],
  ["ledger", false],
] as const)("the argument %s selects tests/site/search.test.ts: %s", ([filter, expected]) => {
  expect(matchesFilter("tests/site/search.test.ts", filter)).toBe(expected);
});

test.skipIf(findCloneProblem(root))("every test file is in exactly one Vitest project", () => {
  const run = (command: string, ...args: string[]) =>
    execFileSync(command, args, { cwd: root, encoding: "utf8" }).trimEnd();
  const vitest = inRoot("node_modules/vitest/vitest.mjs");
  const listed: { file: string }[] = JSON.parse(
    run(process.execPath, vitest, "list", "--filesOnly", "--json"),
  );
  const files = run("git", "ls-files", "--cached", "--others", "--exclude-standard", "*.test.ts");
  expect(listed.map(({ file }) => path.relative(root, file)).sort()).toEqual(
    files.split("\n").sort(),
  );
});

test("every test that reads the built site or its artifacts says so in its name or directory", () => {
  const siteImportPattern =
    /^import \{[^}]*\b(?:readSiteFile|listSite(?:Files|Pages)|listContentPages|setUpSite|dist)\b/m;
  const artifactCopyPattern = /\bcpSync\((?:path\.join\(root, |inRoot\()"artifacts"/;
  const siteTestFiles = listTestFiles().filter((file) => {
    const text = readFileSync(inRoot(file), "utf8");
    return siteImportPattern.test(text) || artifactCopyPattern.test(text);
  });
  expect(siteTestFiles).toEqual(
    expect.arrayContaining(["tests/site/pages.test.ts", "tests/release/take-home.site.test.ts"]),
  );
  expect(siteTestFiles.filter((file) => !needsBuiltSite(file))).toEqual([]);
});
