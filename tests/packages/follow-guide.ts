import { spawnSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import type { CodeBlock } from "./code-blocks.ts";

type ShellContext = { readonly directory: string; readonly environment: NodeJS.ProcessEnv };

/**
 * Follows the code blocks of a guide as a reader would, and returns them with the actual output in each output block.
 * docs/adding-content.md describes the kinds of block. Throws on any other kind, so that no block goes untested.
 */
export function followGuide(
  blocks: readonly CodeBlock[],
  shell: ShellContext,
): readonly CodeBlock[] {
  let { directory } = shell;
  let output = "";
  return blocks.map((block) => {
    const file = block.attributes.get("file");
    if (block.attributes.has("output")) return { ...block, text: extractExcerpt(output, block) };
    if (file !== undefined) writeFileBlock(path.join(directory, file), block);
    else if (block.language === "sh")
      ({ directory, output } = runShellBlock(block, { ...shell, directory }));
    else throw new Error(`${block.fence}: a block must be sh, or have "file=NAME" or "output".`);
    return block;
  });
}

function runShellBlock({ text, attributes }: CodeBlock, { directory, environment }: ShellContext) {
  // The shell reports its last directory on stderr, which the commands themselves do not use.
  const script = `exec 3>&2 2>&1; trap 'pwd >&3' EXIT\n${text}`;
  const options = { cwd: directory, env: environment, encoding: "utf8" } as const;
  const { status, stdout, stderr } = spawnSync("sh", ["-e", "-c", script], options);
  const expected = Number(attributes.get("exit") ?? 0);
  if (status !== expected) {
    throw new Error(`${text}exited with code ${status} instead of ${expected}:\n${stdout}`);
  }
  return { directory: stderr.trimEnd(), output: stdout };
}

function writeFileBlock(file: string, { language, text }: CodeBlock): void {
  writeFileSync(file, language === "diff" ? applyDiff(readFileSync(file, "utf8"), text) : text);
}

function applyDiff(original: string, diff: string): string {
  const withoutLines = (marker: string) =>
    diff.replaceAll(new RegExp(`^\\${marker}.*\n`, "gm"), "").replaceAll(/^./gm, "");
  const parts = original.split(withoutLines("+"));
  if (parts.length !== 2) throw new Error(`This diff must match exactly one place:\n${diff}`);
  return parts.join(withoutLines("-"));
}

/** Returns the lines that a block selects with `from` and `through`, without their common indentation. */
function extractExcerpt(output: string, { attributes, fence }: CodeBlock): string {
  const lines = output.split("\n").map((line) => line.trimEnd());
  const findLine = (name: string, start: number) => {
    const text = attributes.get(name);
    if (text === undefined) return undefined;
    const lineIndex = lines.findIndex((line, index) => index >= start && line.includes(text));
    if (lineIndex < 0)
      throw new Error(`${fence}: no line of the output contains "${text}":\n${output}`);
    return lineIndex;
  };
  const first = findLine("from", 0) ?? 0;
  const end = (findLine("through", first) ?? lines.length) + 1;
  const selected = lines.slice(first, end);
  const margin = Math.min(...selected.filter(Boolean).map((line) => line.search(/\S/)));
  const text = selected.map((line) => line.slice(margin)).join("\n");
  if (text.trim() === "") throw new Error(`${fence}: the command printed nothing.`);
  return `${text.trimEnd()}\n`;
}
