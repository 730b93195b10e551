import { locales } from "../i18n/messages/locale.ts";
import { formatLocation, type TreeFile, type TreeNode, walk } from "./tree.ts";

/**
 * Numbers that may be hard-coded in prose, because they are dates or parts of names and not program results. Every
 * other number must be taken from a program's output with `<Figure>`.
 */
const allowedNumberPatterns = [
  /\b(?:19|20)\d\d\b/g, // a year
  /\bISO \d+/g,
  /\bRFC \d+/g,
  /\bSHA-256\b/g,
  /\bUTF-8\b/g,
  /\bint64\b/g,
  /\bUUIDv7\b/g,
  ...Object.values(locales).flatMap(({ allowedNumbers }) => allowedNumbers),
];

/**
 * Returns a remark plugin that rejects digits in prose. A hard-coded number can drift from the programs' output
 * unnoticed. Code, URLs and components are not checked.
 */
export function rejectHardCodedNumbers(): (tree: TreeNode, file: TreeFile) => void {
  return (tree, file) => {
    walk(tree, (node) => {
      if (node.type !== "text") return undefined;
      const digits = /\d+/.exec(stripAllowedNumbers(node.value ?? ""))?.[0];
      if (digits === undefined) return undefined;
      throw new Error(
        `${formatLocation(file, node)}: the number ${digits} is typed into the text. Take it from a run with <Figure run="…" at="…" />, or write it as code if it is quoted.`,
      );
    });
  };
}

function stripAllowedNumbers(text: string): string {
  return allowedNumberPatterns.reduce((rest, pattern) => rest.replaceAll(pattern, ""), text);
}
