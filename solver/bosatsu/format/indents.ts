import type { TokenLine } from "./tokens.ts";

/** What is open at a line: a block or a bracket, with the indents that were met in it, outermost first. */
type Context = {
  /** The level of the opening line, one less than that of its contents. */
  readonly level: number;
  readonly indents: number[];
};

/**
 * Returns the level of each line: how many steps of two spaces stand before it. Lines of one indent in one
 * bracket stay together, and deeper ones stay deeper. A comment goes with the line of code below it,
 * unless it ends the block above.
 */
export function computeIndentLevels(lines: readonly TokenLine[]): readonly number[] {
  const levels: number[] = [];
  const contexts: Context[] = [{ level: -1, indents: [] }];
  for (const [index, line] of lines.entries()) {
    const level = isComment(line)
      ? commentLevel(lines, index, contexts)
      : codeLevel(line, contexts);
    levels.push(level);
    followBrackets(line, level, contexts);
  }
  return levels;
}

function isComment({ tokens }: TokenLine): boolean {
  return tokens[0]?.tag === "comment";
}

function codeLevel(line: TokenLine, contexts: readonly Context[]): number {
  const closing = leadingClosers(line);
  if (closing > 0) return contexts[contexts.length - closing]?.level ?? 0;
  const context = innermost(contexts);
  const { indents } = context;
  while (indents.length > 0 && (indents.at(-1) ?? 0) > line.indent) indents.pop();
  if ((indents.at(-1) ?? -1) < line.indent) indents.push(line.indent);
  return context.level + indents.length;
}

function commentLevel(
  lines: readonly TokenLine[],
  index: number,
  contexts: readonly Context[],
): number {
  const comment = lines[index];
  const next = lines.slice(index).find((line) => !isComment(line));
  const { level, indents } = innermost(contexts);
  if (comment === undefined) return 0;
  const isInside = next === undefined || leadingClosers(next) > 0 || next.indent < comment.indent;
  const indent = isInside ? comment.indent : next.indent;
  const shallower = indents.filter((it) => it < indent).length;
  return level + shallower + 1;
}

function innermost(contexts: readonly Context[]): Context {
  const context = contexts.at(-1);
  if (context === undefined) throw new Error("more brackets were closed than opened");
  return context;
}

function leadingClosers({ tokens }: TokenLine): number {
  const other = tokens.findIndex(({ tag }) => tag !== "close");
  return other === -1 ? tokens.length : other;
}

function followBrackets({ tokens }: TokenLine, level: number, contexts: Context[]): void {
  for (const { tag } of tokens) {
    if (tag === "open") contexts.push({ level, indents: [] });
    else if (tag === "close") contexts.pop();
  }
}
