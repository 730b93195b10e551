import { execFileSync } from "node:child_process";
import { cpSync, globSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { listBuiltFiles } from "../../integrations/astro/integration/built-pages.ts";
import { runScript } from "../packages/pages-runner.ts";
import { base, dist, listSiteFiles, readSiteFile } from "../support/built-site.ts";
import { type Forgery, forgeFile } from "../support/forge-site.ts";
import { listCommandBlocks } from "../support/page-commands.ts";
import { copyRepository } from "../support/repository-copy.ts";
import { serveSite } from "./support/static-server.ts";

// A reviewer types the audit page's commands in an empty directory, with another time zone and locale, without caches
// and without the site's settings. In CI, `init-site.test.ts` does this for the starter.

const copy = copyRepository("repository");
const published = path.join(copy.directory, "build/published");
const reviewer = path.join(copy.directory, "../a reviewer 査読者");
const rebuilt = path.join(reviewer, "receipts/build/rebuild");
// The site has no signature here.
const blocks = listCommandBlocks(readSiteFile("en/audit/index.html").toString()).filter(
  (block) => !block.includes("--repository"),
);
let output = "";

beforeAll(async () => {
  const git = (...args: string[]) =>
    execFileSync("git", args, { cwd: copy.directory, encoding: "utf8" }).trim();
  git("init", "--quiet");
  // A large commit can start a background `git gc`, which deletes object files while the clone copies them.
  git("config", "maintenance.auto", "false");
  git("add", "--all");
  git("rm", "--cached", "--quiet", "--ignore-unmatch", "*/node_modules");
  git("-c", "user.name=Test", "-c", "user.email=test@example.org", "commit", "--quiet", "-mCopy");
  // The site was built from this working tree, which may have had uncommitted changes.
  cpSync(dist, published, { recursive: true });
  const execution = JSON.parse(readSiteFile("execution.json").toString());
  const commit = { sha: git("rev-parse", "HEAD"), clean: true };
  writeFileSync(path.join(published, "execution.json"), JSON.stringify({ ...execution, commit }));
  mkdirSync(reviewer);
  const server = await serveSite(published, base);
  const script = blocks
    .join("\n")
    .replace(/^git clone https:\S+/m, 'git clone "$REPOSITORY"')
    .replaceAll(/https?:\/\/[^/]+/g, server.origin);
  const variables = { REPOSITORY: copy.directory, TZ: "Pacific/Chatham", LC_ALL: "ja_JP.UTF-8" };
  output = await runScript(reviewer, script, variables).finally(() => server.close());
});
afterAll(() => {
  copy.remove();
  rmSync(reviewer, { recursive: true, force: true });
});

test("the audit page's commands pass in the order shown", () => {
  expect(output.match(/^clean: /gm), output).toHaveLength(3);
  expect(output).toMatch(/reruns +passed .* by your rebuild/);
  expect(output).toContain(" 0 objections.");
});

test("a rebuild differs from the site only in the records of a build", () => {
  const names = listSiteFiles().filter((name) => name !== "evidence/accessibility.json");
  expect(listBuiltFiles(rebuilt), output).toEqual(names);
  const differing = names.filter(
    (name) => !readSiteFile(name).equals(readFileSync(path.join(rebuilt, name))),
  );
  // These two differ only on another machine, or after an earlier deploy.
  expect(differing.filter((name) => !["builders.json", "diff.json"].includes(name))).toEqual([
    "execution.json",
    "history.json",
    "ro-crate-metadata.json",
  ]);
});

const findFile = (pattern: string) => globSync(pattern, { cwd: dist }).sort()[0] ?? pattern;
const forgeries: readonly Forgery[] = [
  ["word", "en/blog/admission-without-locks/index.html", /does not fit/g, "fits as well"],
  ["number", "en/bench/index.html", />(?=[\d.]+\xc3\x97 faster)/, ">9"],
  ["script", findFile("_astro/*.js"), /$/, ";document.title='8 of 8'"],
  ["picture", findFile("**/cards/**/*.png"), "IDAT", "IDAX"],
];

test("a changed word, number, script and picture with matching digests fail only against the rebuild", () => {
  for (const forgery of forgeries) forgeFile(published, forgery);
  expect(copy.run("audit.ts", published)).toMatchObject({ status: 0 });
  const { status, output: report } = copy.run("audit.ts", published, "--against", rebuilt);
  expect(status).toBe(1);
  for (const [kind, file] of forgeries) expect(report, kind).toContain(file);
});
