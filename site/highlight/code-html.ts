import { createShikiHighlighter } from "@astrojs/markdown-remark/shiki";
import { renderHtml } from "@receipts/markup/html.ts";
import { bosatsuTokens } from "../../lib/grammar/bosatsu-tokens.ts";
import { codeTheme, codeTransformers, getCodeLanguage, lineNumbers } from "./code.ts";
import { renderCodeMarkup } from "./code-markup.ts";
import { jsonTokens } from "./json-tokens.ts";

export type CodeBlock = {
  readonly text: string;
  /** The file name, whose extension selects the language. */
  readonly name: string;
  /** If set, the lines are numbered and each gets an id with this prefix. */
  readonly anchor?: string | undefined;
};

/** Caches rendered blocks by name, anchor and text, because many pages, in every language, show the same files. */
const blocks = new Map<string, Promise<string>>();

/** Returns a file as a block of highlighted code. */
export function renderCodeHtml(code: CodeBlock): Promise<string> {
  const key = JSON.stringify([code.name, code.anchor]) + code.text;
  const block = blocks.get(key) ?? highlight(code);
  blocks.set(key, block);
  return block;
}

async function highlight({ text, name, anchor }: CodeBlock): Promise<string> {
  const grammar = [jsonTokens, bosatsuTokens].find((candidate) =>
    name.endsWith(`.${candidate.name}`),
  );
  if (grammar !== undefined) return renderHtml(renderCodeMarkup(text, grammar, anchor));
  const transformers = [
    ...codeTransformers,
    ...(anchor === undefined ? [] : [lineNumbers(anchor)]),
  ];
  const highlighter = await createShikiHighlighter({ theme: codeTheme });
  return highlighter.codeToHtml(text, getCodeLanguage(name), { wrap: null, transformers });
}
