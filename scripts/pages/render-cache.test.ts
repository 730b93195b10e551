import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { renderUnlessUnchanged } from "./render-cache.ts";

let root = "";
beforeEach(() => {
  root = mkdtempSync(path.join(os.tmpdir(), "rendering-"));
  write("content/post.mdx", "a");
});
afterEach(() => rmSync(root, { recursive: true }));

function write(name: string, text: string): void {
  mkdirSync(path.dirname(path.join(root, name)), { recursive: true });
  writeFileSync(path.join(root, name), text);
}

/** Builds with a fake renderer that writes `page`, and returns the page that is in the output directory afterwards. */
async function build(page: string, { environment = {}, duringRender = (): number => 0 } = {}) {
  const outDirectory = path.join(root, "out");
  const render = async () => {
    write("out/index.html", page);
    return duringRender();
  };
  await renderUnlessUnchanged({ root, outDirectory, environment, render });
  return readFileSync(path.join(outDirectory, "index.html"), "utf8");
}

test.each([
  ["content/post.mdx", "second"],
  ["site/build/feeds.ts", "second"],
  [".github/workflows/deploy.yml", "second"],
  ["package-lock.json", "second"],
  ["artifacts/a/b/result.json", "second"],
  ["build/deploy/take-home.json", "first"],
  ["build/programs/yichus.mjs", "first"],
  ["artifacts/reuse.json", "first"],
  ["node_modules/.cache/a", "first"],
  ["out/index.html", "first"],
])("after %s is written, a second build outputs the %s rendering", async (name, expected) => {
  await build("first");
  write(name, "b");
  expect(await build("second")).toBe(expected);
});

test("changing an environment variable invalidates the render cache", async () => {
  await build("first");
  expect(await build("second", { environment: { RECEIPTS_BASE: "/a/" } })).toBe("second");
});

test("restoring the site from the render cache removes stray files and keeps .git", async () => {
  await build("first");
  write("out/stray.html", "");
  write("out/.git/HEAD", "");
  await build("second");
  expect(readdirSync(path.join(root, "out")).sort()).toEqual([".git", "index.html"]);
});

test("a rendered site is not cached if rendering failed or an input changed during it", async () => {
  await build("failed", { duringRender: () => 1 });
  const duringRender = () => {
    write("content/post.mdx", "b");
    return 0;
  };
  expect(await build("mixed", { duringRender })).toBe("mixed");
  write("content/post.mdx", "a");
  expect(await build("whole")).toBe("whole");
});
