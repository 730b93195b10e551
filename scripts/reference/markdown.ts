/** Returns a fenced code block whose fence is longer than any run of backticks in the text. */
export function renderCodeBlock(language: string, text: string): string {
  const longest = Math.max(2, ...(text.match(/`+/g) ?? []).map(({ length }) => length));
  const fence = "`".repeat(longest + 1);
  return `${fence}${language}\n${text}\n${fence}`;
}

/** Turns plain text into inline Markdown. Backticks keep their meaning, and options such as `--state` become code. */
export function toInlineMarkdown(text: string): string {
  const parts = text.split(/(`[^`]+`|(?<![\w-])--[a-z][\w-]*)/);
  return parts
    .map((part, index) => {
      if (index % 2 === 0) return part.replaceAll(/[\\`*_[\]<>&~#]/g, "\\$&");
      return part.startsWith("`") ? part : `\`${part}\``;
    })
    .join("");
}

/** Turns help text or a doc comment into Markdown blocks: indented lines are code, and the others are paragraphs. */
export function toMarkdownBlocks(
  text: string,
  codeLanguage: (code: string) => string,
): readonly string[] {
  const blocks = text.match(/^ {2}.*(?:\n+ {2}.*)*|^ ?\S.*(?:\n ?\S.*)*/gm) ?? [];
  return blocks.map((block) => {
    if (!block.startsWith("  ")) return toInlineMarkdown(block.replaceAll(/\n(?!- )/g, " "));
    const margin = Math.min(...(block.match(/^ +(?=\S)/gm) ?? []).map(({ length }) => length));
    const code = block.replaceAll(new RegExp(`^ {${margin}}`, "gm"), "");
    return renderCodeBlock(codeLanguage(code), code);
  });
}

/** Joins blocks into a page. */
export function renderMarkdownPage(title: string, blocks: readonly string[]): string {
  return `${[`# ${title}`, ...blocks].join("\n\n")}\n`;
}
