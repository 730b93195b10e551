import { defaultLanguage, type Language, languages } from "@receipts/formats/site/languages.ts";
import { locales } from "../i18n/messages/locale.ts";
import { type TreeFile, type TreeNode, walk } from "./tree.ts";

/**
 * Estimates the reading time in minutes, with a minimum of one. Scripts without spaces, such as Japanese, are counted
 * by character, and all other text by word.
 */
export function estimateReadingMinutes(text: string, language: Language): number {
  const { wordsPerMinute, unspacedReading: unspaced } = locales[language];
  const letterMinutes =
    unspaced === undefined ? 0 : (text.match(unspaced.letters)?.length ?? 0) / unspaced.perMinute;
  const spacedText = unspaced === undefined ? text : text.replaceAll(unspaced.letters, " ");
  const words = spacedText.match(/[\p{L}\p{N}][\p{L}\p{N}'’-]*/gu) ?? [];
  return Math.max(1, Math.round(letterMinutes + words.length / wordsPerMinute));
}

/** Returns a remark plugin that puts the reading time into the frontmatter. Code blocks do not count. */
export function readingTime(): (tree: TreeNode, file: TreeFile) => void {
  return (tree, file) => {
    const texts: string[] = [];
    walk(tree, (node) => {
      if (node.type === "text" || node.type === "inlineCode") texts.push(node.value ?? "");
      return node.type !== "code";
    });
    const directory = file.path?.split(/[\\/]/).at(-2);
    const language = languages.find((code) => code === directory) ?? defaultLanguage;
    const frontmatter = file.data.astro?.frontmatter;
    if (frontmatter !== undefined)
      frontmatter["minutes"] = estimateReadingMinutes(texts.join(" "), language);
  };
}
