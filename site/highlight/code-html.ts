import { createShikiHighlighter } from "@astrojs/markdown-remark/shiki";
import { htmlOf } from "../markup/html.ts";
import { bosatsuTokens } from "./bosatsu-tokens.ts";
import { codeLanguageOf, codeTheme, codeTransformers, lineNumbers } from "./code.ts";
import { codeMarkup } from "./code-markup.ts";
import { jsonTokens } from "./json-tokens.ts";

export type Code = {
  readonly text: string;
  /** The file's name, whose ending tells the language. */
  readonly name: string;
  /** Numbers the lines, and gives each an id that begins with this. */
  readonly anchor?: string | undefined;
};

/** Blocks by name, anchor and text: both languages, and many pages of each, show the same files. */
const blocks = new Map<string, Promise<string>>();

/** Returns a file as a block of highlighted code. */
export function codeHtml(code: Code): Promise<string> {
  const key = JSON.stringify([code.name, code.anchor]) + code.text;
  const block = blocks.get(key) ?? highlighted(code);
  blocks.set(key, block);
  return block;
}

async function highlighted({ text, name, anchor }: Code): Promise<string> {
  const grammar = [jsonTokens, bosatsuTokens].find((each) => name.endsWith(`.${each.name}`));
  if (grammar !== undefined) return htmlOf(codeMarkup(text, grammar, anchor));
  const transformers = [
    ...codeTransformers,
    ...(anchor === undefined ? [] : [lineNumbers(anchor)]),
  ];
  const highlighter = await createShikiHighlighter({ theme: codeTheme });
  return highlighter.codeToHtml(text, codeLanguageOf(name), { wrap: null, transformers });
}
