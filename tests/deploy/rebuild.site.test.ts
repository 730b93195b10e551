import { execFileSync } from "node:child_process";
import { cpSync, globSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { listBuiltFiles } from "../../scripts/pages/built-pages.ts";
import { dist, listSiteFiles, readSiteFile } from "../support/built-site.ts";
import { type Forgery, forgeFile } from "../support/forge-site.ts";
import { copyRepository } from "../support/repository-copy.ts";

// A reviewer rebuilds the site in another directory, time zone and locale, without caches and without its settings.

const copy = copyRepository(
  "a reviewer 査読者",
  { TZ: "Pacific/Chatham", LC_ALL: "ja_JP.UTF-8" },
  { hasOwnPackages: true },
);
const published = path.join(copy.directory, "build/published");
const rebuilt = path.join(copy.directory, "build/rebuild");
let audit: ReturnType<typeof copy.run>;

beforeAll(() => {
  const git = (...args: string[]) =>
    execFileSync("git", args, { cwd: copy.directory, encoding: "utf8" }).trim();
  git("init", "--quiet");
  git("add", "--all");
  git("-c", "user.name=Test", "-c", "user.email=test@example.org", "commit", "--quiet", "-mCopy");
  // The site was built from this working tree, which may have had uncommitted changes.
  cpSync(dist, published, { recursive: true });
  const execution = JSON.parse(readSiteFile("execution.json").toString());
  const commit = { sha: git("rev-parse", "HEAD"), clean: true };
  writeFileSync(path.join(published, "execution.json"), JSON.stringify({ ...execution, commit }));
  audit = copy.run("audit.ts", published, "--rebuild");
});
afterAll(() => copy.remove());

test("a rebuild differs from the site only in the records of a build, and the audit passes", () => {
  const names = listSiteFiles().filter((name) => name !== "evidence/accessibility.json");
  expect(listBuiltFiles(rebuilt), audit.output).toEqual(names);
  const differing = names.filter(
    (name) => !readSiteFile(name).equals(readFileSync(path.join(rebuilt, name))),
  );
  // These two differ only on another machine, or after an earlier deploy.
  expect(differing.filter((name) => !["builders.json", "diff.json"].includes(name))).toEqual([
    "execution.json",
    "history.json",
    "ro-crate-metadata.json",
  ]);
  expect(audit.status, audit.output).toBe(0);
});

const findFile = (pattern: string) => globSync(pattern, { cwd: dist }).sort()[0] ?? pattern;
const forgeries: readonly Forgery[] = [
  ["word", "en/blog/admission-without-locks/index.html", /does not fit/g, "fits as well"],
  ["number", "en/bench/index.html", />(?=[\d.]+\xc3\x97 faster)/, ">9"],
  ["script", findFile("_astro/*.js"), /$/, ";document.title='8 of 8'"],
  ["picture", findFile("**/cards/**/*.png"), "IDAT", "IDAX"],
];

test.for(forgeries)(
  "a changed %s with a matching digest fails only against the rebuild",
  (forgery) => {
    onTestFinished(forgeFile(published, forgery));
    expect(copy.run("audit.ts", published)).toMatchObject({ status: 0 });
    expect(copy.run("audit.ts", published, "--against", rebuilt)).toMatchObject({
      status: 1,
      output: expect.stringContaining(forgery[1]),
    });
  },
);
