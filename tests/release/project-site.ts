import { hash } from "node:crypto";
import { existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { expect, onTestFinished } from "vitest";
import { scratchDirectory } from "./fixture-files.ts";
import {
  getPackage,
  installSite,
  runScript,
  runWorkflow,
  serveSite,
  shareInstall,
} from "./support.ts";

const commitAll =
  "git add --all; git -c user.name=Ann -c user.email=ann@example.com commit --quiet --message Upgrade";

/** Upgrades a release's project to the current packages, runs `step`, builds it in place, and returns the site's directory. */
export async function buildProject(project: string, base: string, step = ":"): Promise<string> {
  await writeArchives(project);
  await installSite(project);
  await runScript(
    project,
    `git init --quiet; ${commitAll}; ${step}; npm run build -- --site https://example.org --base ${base}`,
  );
  return path.join(project, "dist");
}

/**
 * Upgrades a release's project to the current packages, runs its workflows, and returns the deployed directory.
 * Astro comes from the registry, as it does for a user.
 */
export async function deployProject(project: string, base: string): Promise<string> {
  await writeArchives(project);
  await installSite(project);
  shareInstall(project);
  await runScript(project, commitAll);
  const served = scratchDirectory();
  const errorPage = path.join(served, "404.html");
  writeFileSync(errorPage, "Not found");
  const { origin, close } = await serveSite(served, base);
  onTestFinished(close);
  const host = { scratch: scratchDirectory(), served, url: new URL(base, origin) };

  // A step that fails rejects the promise.
  await runWorkflow(project, "receipts-check.yml", host);
  await runWorkflow(project, "receipts-pages.yml", host);
  // Unless the site has replaced it, this file belongs to the server, so the audit would report it.
  if (readFileSync(errorPage, "utf8") === "Not found") rmSync(errorPage);
  return served;
}

/** Lists the text of each figure, table cell and listing of a post that uses components. */
export function listResults(site: string, post: string): readonly string[] {
  const page = readFileSync(path.join(site, "posts", post, "index.html"), "utf8");
  const marked = page.matchAll(/<(\w+)\b[^>]* data-receipts-mark="[^"]*"[^>]*>(.*?)<\/\1>/gs);
  return [...marked].map(([, , html = ""]) =>
    html.replace(/<\/t[dh]>/g, "|").replace(/<[^>]*>/g, ""),
  );
}

/** Replaces text in a page of a built site, and records the page's new digest, as a dishonest publisher would. */
export function forgePage(site: string, page: string, from: string, to: string): void {
  const pageDigests = replaceIn(path.join(site, page), from, to);
  const copy = existsSync(path.join(site, "receipts")) ? path.join(site, "receipts") : site;
  replaceIn(path.join(copy, "execution.json"), ...pageDigests);
}

/** Replaces the archives that a release's project depends on with the current packages. */
async function writeArchives(project: string): Promise<void> {
  const { dependencies } = JSON.parse(readFileSync(path.join(project, "package.json"), "utf8"));
  for (const name of ["receipts", "@receipts/astro", "yichus", "evenly"] as const) {
    if (!(name in dependencies)) continue;
    const archive = path.join(project, dependencies[name].replace(/^file:/, ""));
    writeFileSync(archive, (await getPackage(name)).bytes);
  }
}

/** Replaces text in a file, and returns the file's digests before and after. */
function replaceIn(file: string, from: string, to: string): readonly [string, string] {
  const before = readFileSync(file, "utf8");
  expect(before, file).toContain(from);
  writeFileSync(file, before.replaceAll(from, to));
  return [hash("sha256", before), hash("sha256", readFileSync(file))];
}
