import type { Region } from "../tree/source.ts";

/** Returns the text of the comment directly above a definition, or an empty string. */
export function getCommentAbove(text: string, { start }: Region): string {
  const above = text.slice(0, text.lastIndexOf("\n", start - 1) + 1).split("\n");
  above.pop();
  const commentLines: string[] = [];
  for (let line = above.pop(); line?.trimStart().startsWith("#"); line = above.pop()) {
    commentLines.unshift(line.trimStart().replace(/^# ?/, ""));
  }
  return commentLines.join("\n");
}

/** Returns the first line of a definition, without what follows the `:` that opens its body. */
export function getDeclarationLine(text: string, { start }: Region): string {
  const from = text.lastIndexOf("\n", start - 1) + 1;
  const end = text.indexOf("\n", start);
  return text
    .slice(from, end === -1 ? text.length : end)
    .trim()
    .replace(/:$/, "");
}
