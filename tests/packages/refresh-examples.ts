import { hash } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { digestLinePattern, isTranslationCurrent } from "../../site/docs/translation-status.ts";
import { type CodeBlock, replaceCodeBlocks } from "./code-blocks.ts";

/**
 * Writes code blocks into a page and its translations. A translation that was current gets the page's new digest. An
 * outdated one keeps its digest, because its prose still needs an update.
 */
export function refreshExamples(
  pagePath: string,
  translationPaths: readonly string[],
  blocks: readonly CodeBlock[],
): void {
  const oldPage = readFileSync(pagePath, "utf8");
  const newPage = replaceCodeBlocks(oldPage, blocks);
  const translations = translationPaths.map((file) => {
    const text = replaceCodeBlocks(readFileSync(file, "utf8"), blocks);
    return { file, text: isTranslationCurrent(text, oldPage) ? renewDigest(text, newPage) : text };
  });
  writeFileSync(pagePath, newPage);
  for (const { file, text } of translations) writeFileSync(file, text);
}

function renewDigest(translation: string, original: string): string {
  return translation.replace(digestLinePattern, (line, digest: string) =>
    line.replace(digest, hash("sha256", original)),
  );
}
