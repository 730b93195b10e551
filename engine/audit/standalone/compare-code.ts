import { isJson, listJsonTokens } from "../../markdown/json-tokens.ts";
import type { CodeBlock } from "./code-blocks.ts";
import { collapseSpaces } from "./html.ts";

/** Only a Markdown marker can be `not compared`: a renderer may have changed its text. */
export type Comparison = "same" | "not compared" | { difference: string };

/** A comment that Shiki or Docusaurus removes, because it tells the highlighter what to emphasize. */
const highlighterComment =
  /(?:\/\/|\/\*|#|--|<!--) *(?:\[!code [^\]\n]*\]|highlight-(?:next-line|start|end))(?: *(?:\*\/|-->))?/g;

/** A comment with a file name, which Expressive Code turns into the block's title. */
const fileNameComment = /^ *(?:\/\/|\/\*|#|<!--) *(\S+)(?: *(?:\*\/|-->))? *$/gm;

/** Compares the code blocks of a marker with its output. `shown` is the marker's whole text. */
export function compareCode(
  source: string,
  output: string,
  { text: shown, codeBlocks }: { readonly text: string; readonly codeBlocks: readonly CodeBlock[] },
): Comparison {
  if (collapseSpaces(output) === shown) return "same";
  if (codeBlocks.length === 0) return findMissingNumber(source, output, shown);
  // A formatter may have rewritten JSON in the page's source, which `rerun` accepts too.
  const normalize = isJson(output) ? listJsonTokens : collapseSpaces;
  const expected = normalize(output);
  if (codeBlocks.every(({ text }) => normalize(text) === expected)) return "same";
  const untitled = output.replaceAll(fileNameComment, (line, name) =>
    isTitle(name, shown, codeBlocks) ? "" : line,
  );
  const forms = [output, untitled, untitled.replaceAll(highlighterComment, "")].map(normalize);
  const changed = codeBlocks.find(
    ({ text, undecorated }) => ![text, undecorated].some((it) => forms.includes(normalize(it))),
  );
  if (changed === undefined) return "not compared";
  const [before, after] = [listLines(untitled), listLines(changed.undecorated)];
  const at = (before.length > after.length ? before : after).findIndex(
    (_, index) => before[index] !== after[index],
  );
  const quote = (line?: string) => (line === undefined ? "no more lines" : JSON.stringify(line));
  return { difference: `${source} has ${quote(before[at])}; the page has ${quote(after[at])}` };
}

function isTitle(name: string, shown: string, blocks: readonly CodeBlock[]): boolean {
  return shown.startsWith(name) && !blocks.some(({ text }) => text.trimStart().startsWith(name));
}

function listLines(text: string): readonly string[] {
  return text.split("\n").flatMap((line) => collapseSpaces(line) || []);
}

/** Without a `pre` element, the block may have become a diagram, or be left to a script. No theme removes a number. */
function findMissingNumber(source: string, output: string, shown: string): Comparison {
  if (!/\d/.test(shown)) return "not compared";
  let end = 0;
  for (const [number] of output.matchAll(/\d+(?:\.\d+)?/g)) {
    const start = shown.indexOf(number, end);
    if (start < 0) return { difference: `${source} has ${number}; the page lacks it` };
    end = start + number.length;
  }
  return "not compared";
}
