import type { TokenLine } from "./tokens.ts";

/** An open block or bracket, with the indent widths seen inside it, outermost first. */
type IndentContext = {
  /** The level of the opening line, one less than that of its contents. */
  readonly level: number;
  readonly indents: number[];
};

/**
 * Returns each line's indent level, in units of two spaces. Within a bracket, equally indented lines get the same
 * level, and deeper lines a higher one. A comment is indented like the code below it, unless it ends the block above.
 */
export function computeIndentLevels(lines: readonly TokenLine[]): readonly number[] {
  const levels: number[] = [];
  const contexts: IndentContext[] = [{ level: -1, indents: [] }];
  for (const [index, line] of lines.entries()) {
    const level = isComment(line)
      ? getCommentLevel(lines, index, contexts)
      : getCodeLevel(line, contexts);
    levels.push(level);
    trackBrackets(line, level, contexts);
  }
  return levels;
}

function isComment({ tokens }: TokenLine): boolean {
  return tokens[0]?.tag === "comment";
}

function getCodeLevel(line: TokenLine, contexts: readonly IndentContext[]): number {
  const closerCount = countLeadingClosers(line);
  if (closerCount > 0) return contexts[contexts.length - closerCount]?.level ?? 0;
  const context = getInnermostContext(contexts);
  const { indents } = context;
  while (indents.length > 0 && (indents.at(-1) ?? 0) > line.indent) indents.pop();
  if ((indents.at(-1) ?? -1) < line.indent) indents.push(line.indent);
  return context.level + indents.length;
}

function getCommentLevel(
  lines: readonly TokenLine[],
  index: number,
  contexts: readonly IndentContext[],
): number {
  const comment = lines[index];
  const next = lines.slice(index).find((line) => !isComment(line));
  const { level, indents } = getInnermostContext(contexts);
  if (comment === undefined) return 0;
  const endsPreviousBlock =
    next === undefined || countLeadingClosers(next) > 0 || next.indent < comment.indent;
  const indent = endsPreviousBlock ? comment.indent : next.indent;
  const shallowerCount = indents.filter((it) => it < indent).length;
  return level + shallowerCount + 1;
}

function getInnermostContext(contexts: readonly IndentContext[]): IndentContext {
  const context = contexts.at(-1);
  if (context === undefined) throw new Error("more brackets were closed than opened");
  return context;
}

function countLeadingClosers({ tokens }: TokenLine): number {
  const firstNonCloser = tokens.findIndex(({ tag }) => tag !== "close");
  return firstNonCloser === -1 ? tokens.length : firstNonCloser;
}

function trackBrackets({ tokens }: TokenLine, level: number, contexts: IndentContext[]): void {
  for (const { tag } of tokens) {
    if (tag === "open") contexts.push({ level, indents: [] });
    else if (tag === "close") contexts.pop();
  }
}
