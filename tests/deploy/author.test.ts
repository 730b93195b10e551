import { spawn } from "node:child_process";
import { once } from "node:events";
import { appendFileSync, existsSync, globSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { sha256 } from "receipts/runs/index.ts";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { findFreePort } from "../../scripts/servers/free-port.ts";
import { copyRepository, getInheritedEnv } from "../support/repository-copy.ts";
import {
  authorSettings,
  createDemoAndPost,
  createPythonPost,
  expectOriginalBundles,
  keepOnlyRuns,
} from "./author-steps.ts";

// Simulates an author who adds a demo, a Python script and posts and previews them, in a fresh checkout with a different
// directory, time zone and locale. `author.site.nightly.test.ts` also builds the site there.

const copy = copyRepository("an author 著者", authorSettings);
afterAll(copy.remove);

const resolveInCopy = (name: string) => path.join(copy.directory, name);
const readInCopy = (name: string) => readFileSync(resolveInCopy(name), "utf8");

beforeAll(() => {
  keepOnlyRuns(copy, "admission/escrow");
  createDemoAndPost(copy);
  createPythonPost(copy, "weights", {
    flags: ["--tolerance", "1e-9"],
    script: `print("grams", 91 * 2, sep="\\n")
open("chart.png", "wb").write(bytes([137, 80, 78, 71, 0, 255]))
`,
  });
});

test("npm run new creates a demo and a post, and rejects existing names and invalid arguments", () => {
  for (const language of ["en", "ja"]) {
    expect(existsSync(resolveInCopy(`content/notes/${language}/fruit-shelf.mdx`))).toBe(true);
    expect(readInCopy(`content/posts/${language}/a-note.mdx`)).toContain(
      '<Receipt run="fruit-shelf/sample" />',
    );
  }
  const manifest = readInCopy("deploy-manifest.json");
  for (const [args, message] of [
    [["demo", "fruit-shelf"], "already has runs under fruit-shelf"],
    [["post", "a-note"], "already exists"],
    [["post", "A note"], "lowercase words"],
    [["post", "b", "--run", "no/run"], "unknown run no/run"],
    [["post", "b"], "receipts add"],
    [["page", "b"], "npm run new -- post NAME"],
  ] as const) {
    const { status, output } = copy.run("new.ts", ...args);
    expect([status, output]).toEqual([2, expect.stringContaining(message)]);
  }
  expect(readInCopy("deploy-manifest.json")).toBe(manifest);
  expect(existsSync(resolveInCopy("content/posts/en/b.mdx"))).toBe(false);
});

test("npm run new -- post accepts and shows the run from receipts add", () => {
  for (const language of ["en", "ja"]) {
    expect(readInCopy(`content/posts/${language}/weights.mdx`)).toContain(
      '<Figure run="fruit-shelf/weights" product="stdout.txt" at="/1" />',
    );
  }
  expect(readInCopy("accepted/fruit-shelf/weights/stdout.txt")).toBe("grams\n182\n");
});

describe("the dev server", () => {
  let origin = "";
  let serverOutput = "";

  beforeAll(async () => {
    // No page of this site uses the component, but a fork's posts may.
    appendFileSync(
      resolveInCopy("content/posts/en/a-note.mdx"),
      '\n<OutputExcerpt run="admission/escrow" from="t4" to="t5" />\n',
    );
    removePagesOfOtherRuns();
    const port = await findFreePort();
    origin = `http://127.0.0.1:${port}`;
    const server = spawn(process.execPath, ["scripts/dev.ts", "--port", String(port)], {
      cwd: copy.directory,
      env: { ...getInheritedEnv(), ...authorSettings },
    });
    const closed = once(server, "close");
    await new Promise<void>((resolve, reject) => {
      void closed.then(() => reject(new Error(`the server ended: ${serverOutput}`)));
      for (const stream of [server.stdout, server.stderr]) {
        stream.on("data", (chunk) => {
          serverOutput += chunk;
          if (serverOutput.includes("Serving the site")) resolve();
        });
      }
    });
    return async () => {
      server.kill();
      await closed;
    };
  });

  async function fetchPage(page: string): Promise<string> {
    const response = await fetch(`${origin}/${page}/`);
    expect(response.status, `${page}; server output:\n${serverOutput}`).toBe(200);
    return response.text();
  }

  /** Waits until the new demo's page shows this verdict and this number of admitted operations. */
  async function waitForDemo(verdict: string, admittedCount: number): Promise<void> {
    const readDemo = async () => {
      const page = await fetchPage("en/demos/fruit-shelf");
      return [
        /class="receipts-verdict (\w+)"/.exec(page)?.[1],
        Number(/class="receipts-figure"[^>]*\/admitted[ "][^>]*>(\d+)</.exec(page)?.[1]),
      ];
    };
    await expect.poll(readDemo, { interval: 500 }).toEqual([verdict, admittedCount]);
  }

  test("executes a new demo before it starts, and a run with an accepted result in the background", async () => {
    await expect.poll(() => serverOutput).toContain("The background runs have finished.");
    expect(serverOutput).toMatch(/Executing 1 of 3 runs first.*Serving.*in the background/s);
    expect(await fetchPage("en/runs/admission/escrow")).toContain('class="receipts-verdict good"');
  });

  test("runs a bundled program that is identical to that of the original checkout", () =>
    expectOriginalBundles(copy, ["yichus"]));

  test("shows each new result of an edited demo, and keeps the last successful result after an error", async () => {
    await waitForDemo("unknown", 2);

    // Accepting a result from another terminal changes the manifest.
    expect(copy.run("accept.ts", "fruit-shelf/sample").status).toBe(0);
    await waitForDemo("good", 2);

    const batch = "content/demos/fruit-shelf/batch.json";
    replaceInFile(batch, '"count": "5"', '"count": "4"');
    await waitForDemo("edited", 3);

    const model = "content/demos/fruit-shelf/model.bosatsu";
    replaceInFile(model, "room = 12", "room = twelve");
    await waitForDemo("fail", 3);
    await expect.poll(() => serverOutput).toMatch(/model\.bosatsu:\d+:\d+/);

    replaceInFile(model, "room = twelve", "room = 12");
    await waitForDemo("edited", 3);
    replaceInFile(batch, '"count": "4"', '"count": "5"');
    await waitForDemo("good", 2);
  });

  test.for(["en", "ja"])("renders the new demo and posts in the language %s", async (language) => {
    for (const page of ["demos/fruit-shelf", "blog/a-note"])
      expect(await fetchPage(`${language}/${page}`), page).toContain("runs/fruit-shelf/sample/");
    expect(await fetchPage(`${language}/blog/weights`)).toMatch(
      /class="receipts-figure"[^>]*>182</,
    );
  });

  test("shows only the selected lines of an output in OutputExcerpt, with their alignment", async () => {
    const page = await fetchPage("en/blog/a-note");
    const excerpt = /class="wide transcript aligned".*?<samp>(.*?)<\/samp>/s.exec(page)?.[1];
    expect(excerpt?.trim().split("\n")).toEqual([
      "t4  transfer   deferred  non-negative on A, 10 short",
      "t5  transfer   admitted  in any order",
    ]);
  });

  test("shows the Python script's tool, binary output and inexact comparison", async () => {
    const page = await fetchPage("en/runs/fruit-shelf/weights");
    expect(page).toMatch(/<dd>python3 \(accepted with 3\.\d+\)</);
    expect(page).toContain(sha256(Buffer.of(137, 80, 78, 71, 0, 255)));
    expect(page).toContain("not compared byte for byte");
  });
});

/** Removes the articles that the author did not create, because their runs are not in the manifest. */
function removePagesOfOtherRuns(): void {
  const articles = globSync("content/{posts,notes}/*/*.mdx", { cwd: copy.directory });
  const others = articles.filter((name) => !/\/(?:fruit-shelf|a-note|weights)\.mdx$/.test(name));
  for (const name of others) rmSync(resolveInCopy(name));
}

function replaceInFile(name: string, from: string, to: string): void {
  const text = readInCopy(name);
  if (!text.includes(from)) throw new Error(`${name} has no ${from}`);
  writeFileSync(resolveInCopy(name), text.replace(from, to));
}
