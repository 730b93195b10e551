import { execFileSync } from "node:child_process";
import { globSync, readFileSync } from "node:fs";
import { parseOutline } from "@receipts/formats/site/markdown-outline.ts";
import { expect, test } from "vitest";
import { getPackage } from "./packed.ts";

test.for([
  ["yichus", "docs/{race,admit,bosatsu,interleave}/*.md"],
  ["evenly", "docs/evenly/*.md"],
  ["receipts", "docs/receipts/*.md"],
  ["@receipts/astro", "docs/receipts/*.md"],
] as const)("the README of %s has every page of %s, with working links", async ([name, pages]) => {
  const { bytes: input } = await getPackage(name);
  const readme = execFileSync("tar", ["-xzOf", "-", "package/README.md"], { input });
  const outline = parseOutline(readme.toString());
  const titles = outline.headings.filter(({ depth }) => depth === 2).map(({ text }) => text);
  expect(titles.sort()).toEqual(globSync(pages).map(readTitle).sort());

  const targets = outline.headings.map(({ anchor }) => `#${anchor}`);
  expect(targets).toEqual([...new Set(targets)]);
  const links = outline.links.map(({ url }) => url).filter((url) => !URL.canParse(url));
  expect(links).not.toEqual([]);
  expect(links.filter((url) => !targets.includes(url))).toEqual([]);
});

function readTitle(file: string): string | undefined {
  return parseOutline(readFileSync(file, "utf8")).headings[0]?.text;
}
