import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import {
  cpSync,
  existsSync,
  globSync,
  mkdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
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
    "publishes no yichus.admission document",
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

/** Writes the post with a mistake at its end to a file, and returns the location that the error must report. */
function writeMistake(file: string, mistake: string): string {
  writeFileSync(resolveInCopy(file), `${text}\n${mistake}\n`);
  return `${file}:${text.split("\n").length + 1}: `;
}

describe("the development server", () => {
  // Each mistake has its own post, because the server evaluates all components again after an edit.
  const toSlug = (name: string) => name.replaceAll(" ", "-");
  const toFile = (name: string) => `content/posts/en/${toSlug(name)}.mdx`;
  const locations = new Map<string, string>();
  let serverOutput = "";
  let origin = "";

  beforeAll(async () => {
    writeFileSync(resolveInCopy(post), text);
    for (const [name, mistake] of mistakes)
      locations.set(name, writeMistake(toFile(name), mistake));
    const server = spawnAstro("dev", "--port", "0");
    const closed = once(server, "close");
    origin = await new Promise((resolve, reject) => {
      void closed.then(() => reject(new Error(`the server ended: ${serverOutput}`)));
      for (const stream of [server.stdout, server.stderr]) {
        stream?.on("data", (chunk) => {
          serverOutput += chunk;
          const [url] = /http:\/\/localhost:\d+(?=\/)/.exec(serverOutput) ?? [];
          if (url !== undefined) resolve(url);
        });
      }
    });
    return async () => {
      server.kill();
      await closed;
      for (const [name] of mistakes) rmSync(resolveInCopy(toFile(name)));
    };
  });

  /** Requests a post, and returns the status. An error during rendering can cut the response short. */
  async function requestPost(name: string): Promise<number> {
    const response = await fetch(`${origin}/en/blog/${name}/`);
    await response.arrayBuffer().catch(() => undefined);
    return response.status;
  }

  test("serves the post without a mistake", async () => {
    expect(await requestPost(slug), serverOutput).toBe(200);
  });

  test.each(mistakes)("reports %s with its line", async (name, _, message) => {
    serverOutput = "";
    await requestPost(toSlug(name));
    await expect.poll(() => serverOutput).toContain(message);
    await expect.poll(() => serverOutput).toContain(locations.get(name));
  });
});

test.each(buildCases)(
  "%s stops the build at its line, and the build ignores a stale cache and keeps no earlier output",
  async (_, mistake, message) => {
    const location = writeMistake(post, mistake);
    const leftover = "build/site/artifacts/admission/yesterday/admission.json";
    for (const name of [leftover, ".astro/data-store.json"]) {
      mkdirSync(path.dirname(resolveInCopy(name)), { recursive: true });
      writeFileSync(resolveInCopy(name), "[]");
    }
    const { status, output } = await build();
    expect(status).not.toBe(0);
    expect(output).toContain(location);
    expect(output).toContain(message);
    expect(existsSync(resolveInCopy(leftover))).toBe(false);
  },
);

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
