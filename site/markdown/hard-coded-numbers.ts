import { locales } from "../i18n/en/locale.ts";
import { formatLocation, type TreeFile, type TreeNode, walk } from "./tree.ts";

/** The products and protocols whose names may be followed by a version. */
const versionedNames =
  "PostgreSQL Postgres MySQL SQLite Redis Node Node.js npm TypeScript Python Django Ruby Rails Java Debian Ubuntu macOS Windows TLS OAuth";

/** What follows a quantity and never a version: more digits, or a unit, as in "PostgreSQL 3 times". */
const quantityEnding = String.raw`[.,]?\d|\s*(?:[%×倍件回秒]|(?:x|times|ms|s|seconds|[kMG]B)\b)`;

/** Letters that make the digits after them a quantity, as in "x10" and "USD100". */
const quantityPrefixes = ["x", ...Intl.supportedValuesOf("currency")].join("|");

/**
 * Numbers that may be hard-coded in prose, because they are dates or parts of names and not program results. Every
 * other number must be taken from a program's output with `<Figure>`.
 */
const allowedNumberPatterns = [
  /\b(?:19|20)\d\d\b/g, // a year
  /\b(?:ISO |RFC |SHA-|UTF-)\d+/g,
  /\bHTTP(?: ?[1-5]\d\d|\/\d(?:\.\d)?)(?!,?\d)/g,
  /\bx(?:86(?:[-_]64)?|64)\b/g,
  new RegExp(
    String.raw`\b(?:${versionedNames.replaceAll(" ", "|")}) ?\d\d?(?:\.\d+)*(?!${quantityEnding})`,
    "g",
  ),
  // A word that begins with a letter, such as p99, S3 or IPv6.
  new RegExp(String.raw`\b(?!(?:${quantityPrefixes})\d)[A-Za-z]+\d\w*(?:\.\d+)*`, "g"),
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
        `${formatLocation(file, node)}: the number ${digits} is typed into the text. Take it from a run with <Figure run="…" at="…" />, or write it as code if it is quoted or part of a name.`,
      );
    });
  };
}

function stripAllowedNumbers(text: string): string {
  return allowedNumberPatterns.reduce((rest, pattern) => rest.replaceAll(pattern, ""), text);
}
