import { type ChildProcess, spawn } from "node:child_process";
import { cpSync, globSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { copyRepository, getInheritedEnv, root } from "../support/repository-copy.ts";

// An author's mistake must be reported with its location, both by the development server and by the build, which
// fails. Each case writes one line below the first section of a real post.

const slug = "the-append-only-ledger";
const post = `content/posts/en/${slug}.mdx`;
/** Keep only one post and the page that renders posts, so that the build is quick. */
const keptFiles = [post, `content/posts/ja/${slug}.mdx`, "site/pages/[language]/blog/[slug].astro"];
const removedDirectories = ["content/posts", "content/notes", "site/pages"];

const copy = copyRepository("faults");
const resolveInCopy = (name: string) => path.join(copy.directory, name);
const readFirstSection = (name: string) =>
  readFileSync(path.join(root, name), "utf8")
    .split(/^(?=## )/m)
    .slice(0, 2)
    .join("");
const text = readFirstSection(post);

beforeAll(() => {
  for (const name of removedDirectories) rmSync(resolveInCopy(name), { recursive: true });
  for (const name of keptFiles) cpSync(path.join(root, name), resolveInCopy(name));
  for (const name of keptFiles.filter((file) => file.endsWith(".mdx")))
    writeFileSync(resolveInCopy(name), readFirstSection(name));
  // Empty the workers to speed up the build. These tests use no browser, and the workers, with both programs and a
  // database, are half of what a build bundles.
  for (const name of globSync("site/workers/*.worker.ts", { cwd: root }))
    writeFileSync(resolveInCopy(name), "");
  cpSync(path.join(root, "artifacts"), resolveInCopy("artifacts"), { recursive: true });
  mkdirSync(resolveInCopy("build"));
});
afterAll(() => copy.remove());

const mistakes = [
  [
    "an unknown run",
    '<Figure run="ledger/verify" at="/scanned/journals" />',
    'unknown run "ledger/verify"',
  ],
  [
    "a pointer that matches nothing",
    '<Figure run="admission/escrow" at="/rounds/serials" />',
    "no value to show at /rounds/serials: admission.json at /rounds has serial, escrow",
  ],
  [
    "a string where a number is required",
    '<Figure run="admission/escrow" at="/operations/0/verdict" />',
    'is "admitted", not a number',
  ],
  [
    "an ambiguous output",
    '<Figure run="ledger/verify-clean" at="/scanned/journals" />',
    "to one of: verification.json, book.json",
  ],
  [
    "a run with the wrong output schema",
    '<Verdicts run="ledger/rebuild" />',
    "must have exactly one product of schema yichus.admission/1",
  ],
  [
    "a run that cannot be rerun in a browser",
    '<RerunHere run="interleaving/executed/overtaking" />',
    "cannot be repeated in a browser",
  ],
  [
    "a rejected step that does not exist",
    '<Attempt run="ledger/refusals" titled="The ryokan">x</Attempt>',
    '0 refused steps of "ledger/refusals" begin with "The ryokan", not one',
  ],
  [
    "an excerpt that matches no line",
    '<Excerpt file="docs/evenly/server.md" from="no such line" to="x" />',
    'no line contains "no such line"',
  ],
  ["a number typed by hand", "All 34 lines cancel out.", "the number 34 is typed into the text"],
] as const;

/**
 * The two cases that are also tested in a build. A component detects the first during rendering, and the second is
 * detected when the text is parsed.
 */
const buildCases = ["a pointer that matches nothing", "a number typed by hand"].map(
  (kind) => mistakes.find(([name]) => name === kind) ?? expect.fail(`No case is called "${kind}".`),
);

/** Appends a mistake to the post, and returns the location that the error must report. */
function writeMistake(mistake: string): string {
  writeFileSync(resolveInCopy(post), `${text}\n${mistake}\n`);
  return `${post}:${text.split("\n").length + 1}: `;
}

describe("the development server", () => {
  const serverOutput: string[] = [];
  let server: ChildProcess;
  let url = "";

  beforeAll(async () => {
    server = spawnAstro("dev", "--port", "0");
    server.stdout?.on("data", (chunk) => serverOutput.push(String(chunk)));
    server.stderr?.on("data", (chunk) => serverOutput.push(String(chunk)));
    await waitUntil(() => /http:\/\/localhost:\d+/.test(serverOutput.join("")));
    const [origin] = /http:\/\/localhost:\d+/.exec(serverOutput.join("")) ?? [];
    url = `${origin}/en/blog/${slug}/`;
    expect(await fetchStatus()).toBe(200);
  });
  afterAll(() => server.kill());

  const fetchStatus = async () => (await fetch(url)).status;

  async function waitUntil(condition: () => boolean | Promise<boolean>): Promise<void> {
    while (!(await condition())) {
      if (server.exitCode !== null) throw new Error(`the server ended: ${serverOutput.join("")}`);
      await new Promise((resolve) => setTimeout(resolve, 100));
    }
  }

  test.each(mistakes)("reports %s with its line", async (_, mistake, message) => {
    serverOutput.length = 0;
    const location = writeMistake(mistake);
    await waitUntil(async () => {
      await fetchStatus();
      return serverOutput.join("").includes(message);
    });
    await expect.poll(() => serverOutput.join("")).toContain(location);
  });
});

test.each(buildCases)("%s stops the build at its line", async (_, mistake, message) => {
  const location = writeMistake(mistake);
  const { status, output } = await build();
  expect(status).not.toBe(0);
  expect(output).toContain(location);
  expect(output).toContain(message);
});

/** Starts Astro without the test runner's environment variables, because Astro would serve nothing if they were set. */
function spawnAstro(...args: readonly string[]): ChildProcess {
  return spawn(process.execPath, ["node_modules/astro/bin/astro.mjs", ...args], {
    cwd: copy.directory,
    env: { ...getInheritedEnv(), ASTRO_TELEMETRY_DISABLED: "1" },
  });
}

function build(): Promise<{ readonly status: number | null; readonly output: string }> {
  const child = spawnAstro("build", "--silent", "--outDir", "build/site");
  const chunks: string[] = [];
  child.stdout?.on("data", (chunk) => chunks.push(String(chunk)));
  child.stderr?.on("data", (chunk) => chunks.push(String(chunk)));
  return new Promise((resolve, reject) => {
    child.on("error", reject);
    child.on("close", (status) => resolve({ status, output: chunks.join("") }));
  });
}
