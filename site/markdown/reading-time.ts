import { type TreeFile, type TreeNode, walk } from "./tree.ts";

const charactersPerMinute = 600;
const wordsPerMinute = 240;

/**
 * Estimates the reading time in minutes, at least one. Counts Han and kana by character and everything else
 * by word.
 */
export function estimateReadingMinutes(text: string): number {
  const characters = text.match(/[\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}ー]/gu) ?? [];
  const words =
    text
      .replaceAll(/[\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}ー]/gu, " ")
      .match(/[\p{L}\p{N}][\p{L}\p{N}'’-]*/gu) ?? [];
  return Math.max(
    1,
    Math.round(characters.length / charactersPerMinute + words.length / wordsPerMinute),
  );
}

/** Returns a remark plugin that puts the reading time into the frontmatter. Code blocks do not count. */
export function readingTime(): (tree: TreeNode, file: TreeFile) => void {
  return (tree, file) => {
    const texts: string[] = [];
    walk(tree, (node) => {
      if (node.type === "text" || node.type === "inlineCode") texts.push(node.value ?? "");
      return node.type !== "code";
    });
    const frontmatter = file.data.astro?.frontmatter;
    if (frontmatter !== undefined) frontmatter["minutes"] = estimateReadingMinutes(texts.join(" "));
  };
}
