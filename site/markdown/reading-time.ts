import { defaultLanguage, type Language, languages } from "@receipts/formats/site/languages.ts";
import { locales } from "../i18n/en/locale.ts";
import { type TreeFile, type TreeNode, walk } from "./tree.ts";

/** The time to study one diagram, table, listing or widget. */
const minutesPerExhibit = 0.5;

/** The components that take no time to read, unless the reader opens them. */
const unreadComponents = new Set(["Fold", "Origins", "Receipt"]);

/**
 * Estimates the reading time in minutes, with a minimum of one. Scripts without spaces, such as Japanese, are counted
 * by character, and all other text by word.
 */
export function estimateReadingMinutes(text: string, language: Language, exhibitCount = 0): number {
  const { wordsPerMinute, unspacedReading: unspaced } = locales[language];
  const letterMinutes =
    unspaced === undefined ? 0 : (text.match(unspaced.letters)?.length ?? 0) / unspaced.perMinute;
  const spacedText = unspaced === undefined ? text : text.replaceAll(unspaced.letters, " ");
  const words = spacedText.match(/[\p{L}\p{N}][\p{L}\p{N}'’-]*/gu) ?? [];
  const textMinutes = letterMinutes + words.length / wordsPerMinute;
  return Math.max(1, Math.round(textMinutes + exhibitCount * minutesPerExhibit));
}

/** Returns a remark plugin that puts the reading time of the page, as it loads, into the frontmatter. */
export function readingTime(): (tree: TreeNode, file: TreeFile) => void {
  return (tree, file) => {
    const texts: string[] = [];
    let exhibitCount = 0;
    walk(tree, (node) => {
      if (unreadComponents.has(node.name ?? "")) return false;
      if (node.type === "code" || node.type === "mdxJsxFlowElement") exhibitCount += 1;
      if (node.type === "text" || node.type === "inlineCode") texts.push(node.value ?? "");
      return undefined;
    });
    const directory = file.path?.split(/[\\/]/).at(-2);
    const language = languages.find((code) => code === directory) ?? defaultLanguage;
    const frontmatter = file.data.astro?.frontmatter;
    if (frontmatter !== undefined)
      frontmatter["minutes"] = estimateReadingMinutes(texts.join(" "), language, exhibitCount);
  };
}
