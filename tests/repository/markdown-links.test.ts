import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import {
  type MarkdownOutline,
  parseOutline,
  resolveLinkTarget,
} from "@receipts/formats/site/markdown-outline.ts";
import { expect, test } from "vitest";
import { findCloneProblem } from "../../scripts/common/git-checks.ts";

/** Returns the relative links in `pages` whose file is not among `files`, or whose heading does not exist. */
function findBrokenLinks(
  pages: ReadonlyMap<string, MarkdownOutline>,
  files: readonly string[],
): string[] {
  return [...pages].flatMap(([page, { links }]) =>
    links.flatMap(({ url }) => {
      const target = resolveLinkTarget(page, url);
      if (target === undefined) return [];
      const directory = target.file.replace(/([^/])$/, "$1/");
      const exists = files.some((file) => file === target.file || file.startsWith(directory));
      const outline = pages.get(target.file);
      const hasAnchor =
        target.anchor === "" ||
        outline === undefined ||
        outline.headings.some(({ anchor }) => anchor === target.anchor);
      return exists && hasAnchor ? [] : [`${page}: ${url}`];
    }),
  );
}

test("the link check reports a missing file or heading, and ignores code and absolute URLs", () => {
  const good =
    "[a](#a-title) [b](../src) [c](../src/b.ts#L1) [d](https://example.com/x) `[e](x.md)`";
  const pages = new Map([
    ["docs/a.md", parseOutline(`# A title\n\n${good} [f](b.md) [g](a.md#b)`)],
  ]);
  expect(findBrokenLinks(pages, ["docs/a.md", "src/b.ts"])).toEqual([
    "docs/a.md: b.md",
    "docs/a.md: a.md#b",
  ]);
});

test.skipIf(findCloneProblem("."))(
  "every relative link and anchor in tracked Markdown resolves",
  () => {
    const files = execFileSync("git", ["ls-files", "-z"], { encoding: "utf8" }).split("\0");
    const pages = files.filter((file) => file.endsWith(".md") && !file.includes("/fixtures/"));
    expect(pages).toContain("README.md");
    const outlines = new Map(pages.map((page) => [page, parseOutline(readFileSync(page, "utf8"))]));
    expect(findBrokenLinks(outlines, files)).toEqual([]);
  },
);
