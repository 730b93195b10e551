import { expect, test } from "vitest";
import { estimateReadingMinutes, readingTime } from "./reading-time.ts";
import type { TreeNode } from "./tree.ts";

test.each([
  ["is one minute for an empty text", "", 1],
  ["is one minute for a single word", "word", 1],
  ["counts English at 240 words per minute", "word ".repeat(1200), 5],
  ["counts Japanese at 600 characters per minute", "字".repeat(1800), 3],
  ["counts kana and long vowel marks by character", "カタカナー".repeat(240), 2],
  ["ignores punctuation", `${"。、".repeat(5000)}字`, 1],
  ["counts English by word even if it contains an ideograph", `字 ${"word ".repeat(1200)}`, 5],
  ["adds the times for Japanese and English", `${"字".repeat(600)} ${"word ".repeat(240)}`, 2],
])("the reading time estimate %s", (_, text, minutes) => {
  expect(estimateReadingMinutes(text, "ja")).toBe(minutes);
});

const component = (name: string, children: TreeNode[] = []) => ({
  type: "mdxJsxFlowElement",
  name,
  children,
});
const fourMinutes = { type: "text", value: "word ".repeat(960) };

test.for<readonly [string, TreeNode[], number]>([
  ["adds half a minute for each diagram", [component("Race"), component("Schedule")], 5],
  ["adds half a minute for each code block", [{ type: "code" }, { type: "code" }], 5],
  ["ignores receipts", [component("Receipt")], 4],
  ["ignores what is folded", [component("Fold", [fourMinutes, component("Transcript")])], 4],
])("a page's reading time %s", ([, children, minutes]) => {
  const frontmatter = {};
  const file = { data: { astro: { frontmatter } } };
  readingTime()({ type: "root", children: [fourMinutes, ...children] }, file);
  expect(frontmatter).toEqual({ minutes });
});
