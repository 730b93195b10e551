import { type ChildProcess, spawn } from "node:child_process";
import { cpSync, existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { decodeManifest } from "@receipts/formats/engine/manifest.ts";
import { decodeSandboxes, sandboxesName } from "@receipts/formats/engine/sandboxes.ts";
import type { Execution } from "receipts/runs/index.ts";
import { saveShard, sha256 } from "receipts/runs/index.ts";
import { afterAll, describe, expect, test } from "vitest";
import { freePort } from "../../scripts/free-port.ts";
import { placeBundle } from "../../scripts/programs/kept-bundles.ts";
import { acceptedExecution } from "../support/accepted-execution.ts";
import { base, builtBytes, builtFiles } from "../support/built-site.ts";
import { copyOfRepository, filesBelow, passedOn, root } from "../support/copy-of-repository.ts";

// The way of somebody who adds a demo and a post, from nothing to a built site, in a checkout in another
// folder, zone and locale than this one.

const { RECEIPTS_REPOSITORY } = process.env;
const copy = copyOfRepository("an author 著者", {
  TZ: "Pacific/Chatham",
  LC_ALL: "ja_JP.UTF-8",
  RECEIPTS_BASE: base,
  ...(RECEIPTS_REPOSITORY === undefined ? {} : { RECEIPTS_REPOSITORY }),
});
let port = 0;
const told: string[] = [];
let server: ChildProcess | undefined;
afterAll(() => {
  server?.kill();
  copy.remove();
});

const inCopy = (name: string) => path.join(copy.folder, name);

function edit(name: string, from: string, to: string): void {
  const text = readFileSync(inCopy(name), "utf8");
  if (!text.includes(from)) throw new Error(`${name} has no ${from}`);
  writeFileSync(inCopy(name), text.replace(from, to));
}

/** The page of the new demo once it says all of these. */
async function pageSaying(...words: readonly (string | RegExp)[]): Promise<string> {
  let page = "";
  for (let tries = 0; tries < 600; tries += 1) {
    page = await fetch(`http://127.0.0.1:${port}/en/demos/fruit-shelf/`).then(
      (response) => response.text(),
      () => "",
    );
    if (words.every((word) => page.match(word) !== null)) return page;
    await new Promise((resolve) => setTimeout(resolve, 500));
  }
  throw new Error(`the page never said ${words.join(", ")}; told:\n${told.join("")}`);
}

function plant(name: string, text: string): void {
  mkdirSync(path.dirname(inCopy(name)), { recursive: true });
  writeFileSync(inCopy(name), text);
}

const mark = (verdict: string) => new RegExp(`class="mark ${verdict}"`);
const admitted = (count: number) => new RegExp(`class="figure"[^>]*/admitted"[^>]*>${count}<`);

test("a demo and a post are begun by name, and nothing is written over", () => {
  expect(copy.run("new.ts", "demo", "fruit-shelf").status).toBe(0);
  expect(copy.run("new.ts", "post", "a-note", "--run", "fruit-shelf/sample").status).toBe(0);
  for (const language of ["en", "ja"]) {
    expect(existsSync(inCopy(`content/notes/${language}/fruit-shelf.mdx`))).toBe(true);
    expect(readFileSync(inCopy(`content/posts/${language}/a-note.mdx`), "utf8")).toContain(
      '<Receipt run="fruit-shelf/sample" />',
    );
  }
  const manifest = readFileSync(inCopy("deploy-manifest.json"), "utf8");
  for (const [args, complaint] of [
    [["demo", "fruit-shelf"], "already has runs under fruit-shelf"],
    [["post", "a-note"], "already exists"],
    [["post", "A note"], "lowercase words"],
    [["post", "b", "--run", "no/run"], "unknown run no/run"],
    [["page", "b"], "npm run new -- post NAME"],
  ] as const) {
    const { status, output } = copy.run("new.ts", ...args);
    expect([status, output]).toEqual([2, expect.stringContaining(complaint)]);
  }
  expect(readFileSync(inCopy("deploy-manifest.json"), "utf8")).toBe(manifest);
});

test("while it is written, its page shows each result, and the last good one past a fault", async () => {
  cpSync(path.join(root, "artifacts"), inCopy("artifacts"), { recursive: true });
  port = await freePort();
  server = spawn(process.execPath, ["scripts/dev.ts", "--port", String(port)], {
    cwd: copy.folder,
    env: passedOn(),
  });
  server.stdout?.on("data", (part) => told.push(String(part)));
  server.stderr?.on("data", (part) => told.push(String(part)));
  await pageSaying(mark("unknown"), admitted(2));
  await expect.poll(() => told.join("")).toContain("1 of");

  // Taking a result in, from another terminal, changes the manifest.
  expect(copy.run("accept.ts", "fruit-shelf/sample").status).toBe(0);
  await pageSaying(mark("good"), admitted(2));

  const batch = "content/demos/fruit-shelf/batch.json";
  edit(batch, '"count": "5"', '"count": "4"');
  await pageSaying(mark("edited"), admitted(3));

  const model = "content/demos/fruit-shelf/model.bosatsu";
  edit(model, "room = 12", "room = twelve");
  await pageSaying(mark("fail"), admitted(3));
  await expect.poll(() => told.join("")).toMatch(/model\.bosatsu:\d+:\d+/);

  edit(model, "room = twelve", "room = 12");
  await pageSaying(mark("edited"), admitted(3));
  edit(batch, '"count": "4"', '"count": "5"');
  await pageSaying(mark("good"), admitted(2));
  server.kill();
});

/**
 * Returns digests of bundled programs, without the paths of their packages and the names of their parts, which
 * change with those paths.
 */
function bundledIn(folder: string): readonly string[] {
  return [...filesBelow(inCopy(folder))]
    .filter(([name]) => /^(?:evenly|yichus)\b.*\.[cm]js$/.test(name))
    .map(([, text]) =>
      text
        .replaceAll(/(^\/\/ |")[^"\n]{0,300}node_modules\//gm, "$1")
        .replaceAll(/\b(evenly|yichus)-[A-Z0-9]{8}\b/g, "$1"),
    )
    .map((text) => sha256(Buffer.from(text)))
    .sort();
}

describe("what was accepted", () => {
  test("is made here by the very programs that made everything there", async () => {
    // One run of each program here; of the others the build of the site under test has seen that folder,
    // zone and locale change nothing, and its results are handed on as by another machine.
    const here = ["fruit-shelf/sample", "ledger/verify-clean"];
    for (const [at, id] of here.entries()) {
      const { status, output } = copy.run("rerun.ts", "--only", id, "--save", `build/shards/${at}`);
      expect(output).toContain("1 run, 1 good");
      expect(status).toBe(0);
    }
    for (const program of ["yichus", "evenly"] as const) {
      await placeBundle(program, inCopy("build/programs-of-there"));
    }
    expect(bundledIn("build/programs")).toEqual(bundledIn("build/programs-of-there"));

    const before = decodeManifest(readFileSync(inCopy("deploy-manifest.json"), "utf8"));
    const executions = new Map<string, Execution>();
    const sandboxes = decodeSandboxes(
      readFileSync(path.join(root, "artifacts", sandboxesName), "utf8"),
    );
    for (const run of before.runs.filter(({ id }) => !here.includes(id))) {
      executions.set(run.id, { ...(await acceptedExecution(run)), sandbox: sandboxes.get(run.id) });
    }
    await saveShard(inCopy("build/shards/others"), { executions, before });
  });

  test("builds, with its pages in both languages, and takes nothing that lies there", () => {
    // What an earlier build or a poisoned cache would leave: a result, a published run of another day, a page.
    plant("artifacts/admission/escrow/admission.json", "{}");
    plant("dist/artifacts/admission/yesterday/admission.json", "{}");
    plant(".astro/data-store.json", "[]");
    const { status, output } = copy.run("build.ts", "--joined", "build/shards");
    expect(output).toMatch(/(\d+) runs, \1 good/);
    expect(status).toBe(0);
    for (const page of ["demos/fruit-shelf", "blog/a-note", "runs/fruit-shelf/sample"]) {
      for (const language of ["en", "ja"]) {
        expect(existsSync(inCopy(`dist/${language}/${page}/index.html`))).toBe(true);
      }
    }
  });

  test("stands beside every other artifact, which is as here, byte for byte", () => {
    const isShared = ([name]: readonly [string, string]) =>
      !name.startsWith("fruit-shelf/") &&
      !/^(?:(?:rerun|reuse|sandboxes)\.json|\.owned-\w+)$/.test(name);
    const here = [...filesBelow(path.join(root, "artifacts"))];
    for (const folder of ["artifacts", "dist/artifacts"]) {
      const files = [...filesBelow(inCopy(folder))].filter(isShared);
      expect(new Map(files), folder).toEqual(new Map(here.filter(isShared)));
    }
  });

  test("leaves every page that does not list it as here, but for the count of runs", () => {
    const lists = /^(?:(?:en|ja)\/(?:blog\/.*|demos\/|audit\/|runs\/|search\/)?)?index\.html$/;
    const uncounted = (page: Buffer) => page.toString().replace(/<a class="tally .*?<\/a>/, "");
    const pages = builtFiles().filter((name) => name.endsWith(".html") && !lists.test(name));
    expect(pages).toContain("ja/demos/races/index.html");
    const differs = (name: string) =>
      uncounted(builtBytes(name)) !== uncounted(readFileSync(inCopy(`dist/${name}`)));
    expect(pages.filter(differs)).toEqual([]);
  });

  test("is added to a checksum list that is otherwise the one of the site built here", () => {
    const here = builtBytes("SHA256SUMS").toString().trimEnd().split("\n");
    const there = readFileSync(inCopy("dist/SHA256SUMS"), "utf8").trimEnd().split("\n");
    const only = (lines: readonly string[], others: readonly string[]) => {
      const known = new Set(others);
      const names = lines.filter((line) => !known.has(line)).map((line) => line.slice(66));
      // These bundles name their dependencies by relative path, and the copy's node_modules has only links.
      return names.filter((name) => !name.startsWith("programs/receipts-"));
    };
    expect(only(here, there)).toEqual(["deploy-manifest.json"]);
    const added = only(there, here);
    expect(added.filter((name) => !name.includes("/fruit-shelf/"))).toEqual([
      "deploy-manifest.json",
    ]);
    expect(added).toContain("artifacts/fruit-shelf/sample/admission.json");
  });
});
