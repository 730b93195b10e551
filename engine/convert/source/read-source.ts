import { statSync } from "node:fs";
import { describeFsError } from "@receipts/disk/fs-error.ts";
import { readBytes } from "@receipts/disk/read.ts";
import { decodeText } from "@receipts/formats/text/decode-text.ts";
import { createLineFinder } from "../../markdown/markdown-layout.ts";
import { UnusableFileError } from "../../unusable-file.ts";
import type { Notes } from "../notes.ts";
import { joinJupyterCells, parseJupyter } from "./jupyter.ts";
import { formatSpan, normalizeLineEnds, type Source } from "./source.ts";

/** A larger file is refused unread. Most of a Jupyter file is its stored outputs. */
const sourceBytesMax = 50_000_000;

/** A post with more characters of prose and code is refused before its Markdown is parsed. */
const postLengthMax = 500_000;

/** Reads a post or a settings file. Throws `UnusableFileError`. */
export function readText(file: string): string {
  const problem = checkFile(file);
  const bytes = problem === undefined ? readBytes(file) : ({ ok: false, error: problem } as const);
  const text = bytes.ok ? decodeText(bytes.value) : bytes;
  if (!text.ok) throw new UnusableFileError(`${file} cannot be read: ${text.error}.`);
  return text.value;
}

/** Returns the content of a .qmd or .ipynb file as one text. Throws `UnusableFileError`. */
export function parseSource(file: string, content: string, notes: Notes): Source {
  const text = normalizeLineEnds(content);
  if (text.trim() === "") throw new UnusableFileError(`${file} is empty. Save the post first.`);
  if (/\.ipynb$/i.test(file)) {
    const notebook = parseJupyter(file, text);
    checkLength(file, notebook.cells.map(({ source }) => source).join("\n\n"));
    return joinJupyterCells(file, notebook, notes);
  }
  checkLength(file, text);
  const findLine = createLineFinder(text);
  return {
    file,
    text,
    isJupyter: false,
    cells: [],
    header: [],
    unshownCells: [],
    locate: ({ start, end }) => `${file}:${formatSpan(findLine(start), findLine(end - 1))}`,
  };
}

function checkFile(file: string): string | undefined {
  try {
    const stats = statSync(file);
    if (!stats.isFile()) return "it is not a file";
    if (stats.size <= sourceBytesMax) return undefined;
    return `it is larger than ${sourceBytesMax} bytes. Clear its stored outputs, or split it`;
  } catch (error) {
    return describeFsError(error);
  }
}

function checkLength(file: string, text: string): void {
  if (text.length <= postLengthMax) return;
  throw new UnusableFileError(
    `${file} has more than ${postLengthMax} characters of prose and code. Split it, or move embedded pictures and data into files.`,
  );
}
