import { spawn } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { getPackageFileName } from "@receipts/formats/site/downloads.ts";
import { expect, onTestFinished } from "vitest";
import { inRoot } from "../../scripts/common/paths.ts";
import { serveSite } from "../site/support/static-server.ts";
import { listCommandBlocks } from "../support/page-commands.ts";
import { type CodeBlock, parseCodeBlocks } from "./code-blocks.ts";
import { getPackage } from "./packed.ts";
import { type Host, runScript, userEnvironment } from "./pages-runner.ts";
import { linkPackages } from "./shared-install.ts";

// Installs, edits and serves the blog that `receipts init --site` writes. Astro comes from the registry, as it does for a user.

export const commit =
  "git add --all; git -c user.name=Test -c user.email=test@example.org commit --quiet --allow-empty --message Site";

/** The extensions of the posts that `writePlans` writes. */
export const planExtensions = ["md", "mdx"] as const;

/** Returns the code blocks of a page in `docs/`. */
export function readBlocks(page: string): readonly CodeBlock[] {
  return parseCodeBlocks(readFileSync(inRoot(`docs/${page}.md`), "utf8"));
}

/** Creates the starter in a new directory, with the packed packages and the first block of the blog guide. */
export async function installStarter(directory: string): Promise<void> {
  mkdirSync(directory);
  for (const name of ["receipts", "@receipts/astro"] as const) {
    const { bytes } = await getPackage(name);
    writeFileSync(path.join(directory, getPackageFileName(name)), bytes);
  }
  await runScript(directory, readBlocks("receipts/site")[0]?.text ?? "");
}

/** Copies a starter that was never built. */
export function copyStarter(starter: string, directory: string): void {
  const filter = (file: string) => path.basename(file) !== "node_modules";
  cpSync(starter, directory, { recursive: true, preserveTimestamps: true, filter });
  linkPackages(starter, directory);
}

/** Adds a post to a site until the test ends. */
export function writePost(site: string, name: string, fields: string, body: string): void {
  writeFileSync(getPostFile(site, name), formatPost(fields, body));
  onTestFinished(() => rmSync(getPostFile(site, name)));
}

export function getPostFile(site: string, name: string): string {
  return path.join(site, "src/posts", name);
}

export function formatPost(fields: string, body: string, title = "A post"): string {
  return `---\ntitle: ${title}\n${fields}\n---\n\n${body}\n`;
}

/** Writes a post of each extension, with a picture beside it. */
export function writePlans(site: string, { draft }: { readonly draft: boolean }): void {
  for (const [index, extension] of planExtensions.entries()) {
    const directory = getPostFile(site, `plan-${extension}`);
    mkdirSync(directory, { recursive: true });
    const picture = `<svg xmlns="http://www.w3.org/2000/svg" width="7" height="${7 + index}"/>`;
    writeFileSync(path.join(directory, `unreleased-${extension}.svg`), picture);
    const post = formatPost(
      `date: 2026-01-01\ndraft: ${draft}\nimage: ./unreleased-${extension}.svg`,
      `![A plan](./unreleased-${extension}.svg)`,
    );
    writeFileSync(path.join(directory, `index.${extension}`), post);
  }
}

/** Returns the extensions of those posts of `writePlans` whose pictures a script's output names. */
export async function findPlanPictures(
  site: string,
  script = "find dist; cat dist/receipts/execution.json",
): Promise<readonly string[]> {
  const traces = await runScript(site, script);
  return planExtensions.filter((extension) => traces.includes(`unreleased-${extension}.`));
}

/** Starts the preview server, and returns its URL. It takes another port if the usual one is in use. */
export function startPreview(command: string, cwd: string): Promise<string> {
  const server = spawn("bash", ["-c", `${command} 2>&1`], {
    cwd,
    env: userEnvironment,
    detached: true,
  });
  onTestFinished(() => {
    if (server.pid !== undefined && server.exitCode === null) process.kill(-server.pid);
  });
  let output = "";
  return new Promise((resolve, reject) => {
    server.stdout.on("data", (chunk) => {
      output += chunk;
      const [, url] = /Local +(http:\/\/localhost:\d+\/)/.exec(output) ?? [];
      if (url !== undefined) resolve(url);
    });
    server.on("close", () => reject(new Error(output)));
  });
}

/** Serves an empty directory until the test ends. */
export async function startHost(scratch: string): Promise<Host> {
  const { close, ...host } = await createHost(scratch);
  onTestFinished(close);
  return host;
}

/** Serves an empty directory until `close` is called. */
export async function createHost(scratch: string) {
  const served = mkdtempSync(path.join(scratch, "served-"));
  writeFileSync(path.join(served, "404.html"), "Not found");
  const { origin, close } = await serveSite(served, "/my-site/");
  return { scratch, served, url: new URL("/my-site/", origin), close };
}

/**
 * Runs the commands of a deployed site's audit page on a slow machine, expects them to pass, and returns the clone.
 * With `packagesFrom`, the clone gets hard links to the packages of that project instead of an install.
 */
export async function followAuditPage(
  host: Host,
  repository: string,
  { packagesFrom }: { readonly packagesFrom?: string } = {},
): Promise<string> {
  const execution = readFileSync(path.join(host.served, "receipts/execution.json"), "utf8");
  const { address, basePath } = JSON.parse(execution).settings;
  expect([address, basePath]).toEqual(["https://owner.invalid", "/my-site/"]);

  const reviewer = mkdtempSync(path.join(host.scratch, "a reviewer "));
  const page = readFileSync(path.join(host.served, "receipts/audit/index.html"), "utf8");
  const install =
    packagesFrom === undefined ? "npm ci" : `cp --archive --link '${packagesFrom}/node_modules' .`;
  const script = listCommandBlocks(page)
    .join("\n")
    .replaceAll(address + basePath, host.url.href)
    .replace(/^npm ci$/m, () => install);
  const output = await runScript(reviewer, script, {
    REPOSITORY: repository,
    TMPDIR: host.scratch,
    TZ: "Pacific/Chatham",
    NODE_OPTIONS: `--import=data:text/javascript,${encodeURIComponent(slowTokenizerClock)}`,
  });
  expect(output.match(/^clean: /gm)).toHaveLength(3);
  expect(output).toMatch(/reruns +passed .* by your rebuild/);
  return path.join(reviewer, "clone");
}

/** Makes a second pass whenever Shiki's tokenizer reads the clock. */
const slowTokenizerClock = `const { now } = Date;
let late = 0;
Date.now = () => now() + (/tokenizeString/.test(new Error().stack) ? (late += 1000) : 0);`;
