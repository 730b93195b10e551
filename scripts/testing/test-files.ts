import { globSync } from "node:fs";
import path from "node:path";
import { inRoot } from "../common/paths.ts";

/** The tests that read the built site or the `artifacts/` of its build. An entry is a file or a directory. */
const siteTests = [
  "tests/site/",
  "tests/deploy/author.test.ts",
  "tests/deploy/not-run.test.ts",
  "tests/release/addresses.test.ts",
  "tests/release/share-links.test.ts",
  "tests/release/take-home.test.ts",
];

/** Lists the project's test files, sorted and relative to the repository. */
export function listTestFiles(): readonly string[] {
  const pattern = "{bench,engine,integrations,ledger,lib,scripts,site,solver,tests}/**/*.test.ts";
  const exclude = (file: string) => path.basename(file) === "node_modules";
  return globSync(pattern, { cwd: inRoot(), exclude })
    .map((file) => file.replaceAll(path.sep, "/"))
    .sort();
}

export function needsBuiltSite(file: string): boolean {
  return siteTests.some((entry) => file.startsWith(entry));
}
