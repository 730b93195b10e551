/** A fenced code block of a Markdown page. */
export type CodeBlock = {
  readonly language: string;
  /** The words after the language, such as `exit=1` or `from="Error: "`. A bare word has an empty value. */
  readonly attributes: ReadonlyMap<string, string>;
  /** The first line, with its backticks. */
  readonly fence: string;
  readonly text: string;
  /** The second-level heading above the block. */
  readonly section: string;
};

const codeBlockPattern = /^((`{3,}).*)\n((?:.*\n)*?)\2$/gm;

export function parseCodeBlocks(markdown: string): readonly CodeBlock[] {
  return [...markdown.matchAll(codeBlockPattern)].map((match) => {
    const [, fence = "", , text = ""] = match;
    const section =
      markdown
        .slice(0, match.index)
        .match(/(?<=^## ).*/gm)
        ?.at(-1) ?? "";
    const [first, ...rest] = fence.slice(3).matchAll(/(\w+)(?:="([^"]*)"|=(\S+))?/g);
    const attributes = rest.map(
      ([, name = "", quoted, bare]) => [name, quoted ?? bare ?? ""] as const,
    );
    return { language: first?.[1] ?? "", attributes: new Map(attributes), fence, text, section };
  });
}

/** Replaces the code blocks of a page, in order. Throws if their number differs. */
export function replaceCodeBlocks(markdown: string, blocks: readonly CodeBlock[]): string {
  const count = parseCodeBlocks(markdown).length;
  if (count !== blocks.length) {
    throw new Error(`The page has ${count} code blocks, but its original has ${blocks.length}.`);
  }
  const remainingBlocks = blocks.map(
    ({ fence, text }) => `${fence}\n${text}${/^`+/.exec(fence)?.[0]}`,
  );
  return markdown.replaceAll(codeBlockPattern, () => remainingBlocks.shift() ?? "");
}
