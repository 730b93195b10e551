import { getErrorMessage } from "@receipts/formats/text/error-message.ts";
import { z } from "zod";
import { createLineFinder, parseMarkdown, type Range } from "../../markdown/markdown-layout.ts";
import { UnusableFileError } from "../../unusable-file.ts";
import { formatExcerpt, type Notes, wholePost } from "../notes.ts";
import { type Header, listHideFlags, parseHeader } from "./fastpages.ts";
import { type Fields, getFields, listTexts } from "./fields.ts";
import { formatSpan, normalizeLineEnds, type Source, type SourceCell } from "./source.ts";

const cellSchema = z.object({
  cell_type: z.enum(["code", "markdown", "raw"]),
  source: z
    .union([z.string(), z.array(z.string())])
    .transform((lines) => normalizeLineEnds([lines].flat().join(""))),
  metadata: z.record(z.string(), z.unknown()).default({}),
  outputs: z.array(z.unknown()).default([]),
});

const notebookSchema = z.object({ cells: z.array(cellSchema), metadata: z.unknown().optional() });

type JupyterCell = z.infer<typeof cellSchema>;
type JupyterNotebook = z.infer<typeof notebookSchema>;

/** Parses version 4 of Jupyter's format. Throws `UnusableFileError`. */
export function parseJupyter(file: string, json: string): JupyterNotebook {
  try {
    return notebookSchema.parse(JSON.parse(json));
  } catch (error) {
    const reason =
      error instanceof z.ZodError
        ? `/${error.issues[0]?.path.join("/")} is missing or invalid`
        : formatExcerpt(getErrorMessage(error));
    throw new UnusableFileError(
      `${file} is not a Jupyter notebook of version 4 (${reason}). Open it in Jupyter, and save it again.`,
    );
  }
}

/** Joins the cells into one text, because a `:::` block can start in one cell and end in another. */
export function joinJupyterCells(file: string, notebook: JupyterNotebook, notes: Notes): Source {
  const [language = "python"] = listTexts([
    getFields(notebook.metadata, "kernelspec")["language"],
    getFields(notebook.metadata, "language_info")["name"],
  ]).map((name) => name.toLowerCase().replace(/^python\d$/, "python"));
  const starts: number[] = [];
  const cells: SourceCell[] = [];
  const unshownCells: Range[] = [];
  const firstText = notebook.cells.find(
    (cell) => cell.cell_type !== "code" && !findHidingTag(cell) && !hasHideLine(cell),
  );
  // After Quarto's front matter, a heading starts a section.
  const mayHaveHeader = !/^\s*---+[ \t]*\n\s*[\w-]+:/.test(firstText?.source ?? "");
  let header: Header | undefined;
  let text = "";
  const readText = (cell: JupyterCell, start: number): string => {
    const prose = getProse(cell, { start, end: start }, notes);
    if (prose === "") return prose;
    const range = { start, end: start + prose.length };
    if (hasHideLine(cell)) {
      notes.addDropped({ start, end: start }, "the whole cell, which has the line #hide");
      unshownCells.push(range);
    } else if (mayHaveHeader && header === undefined && cell.cell_type === "markdown") {
      header = parseHeader(cell.source, start, cell === firstText);
      if (header) unshownCells.push(range);
    }
    return prose;
  };
  for (const cell of notebook.cells) {
    const { cell_type: type, source: code } = cell;
    const start = text.length;
    starts.push(start);
    if (type === "code" && code.trim() !== "")
      cells.push({ start, end: start + code.length, language, code, options: getOptions(cell) });
    text += `${type === "code" ? code : readText(cell, start)}\n\n`;
  }
  for (const line of header?.unshown ?? [])
    notes.addDropped(
      line,
      `the header's line ${formatExcerpt(line.text)}, which fastpages does not show`,
    );
  if (notebook.cells.some(({ outputs }) => outputs.length > 0))
    notes.addDropped(wholePost, "the stored outputs of all cells");
  const locate = createLocator(file, text, starts);
  return { file, text, isJupyter: true, cells, header: header?.fields ?? [], unshownCells, locate };
}

/** Returns the metadata of a code cell, with its fastpages flags among the tags. */
function getOptions({ source, metadata }: JupyterCell): Fields {
  return { ...metadata, tags: [...listTexts(metadata["tags"]), ...listHideFlags(source, true)] };
}

function findHidingTag({ metadata }: JupyterCell): string | undefined {
  return listTexts(metadata["tags"]).find((each) =>
    /^(?:remove|hide)(?:[-_](?:cell|input))?$/.test(each),
  );
}

function hasHideLine(cell: JupyterCell): boolean {
  return !isRawYaml(cell) && listHideFlags(cell.source, false).length > 0;
}

function isRawYaml({ cell_type: type, source }: JupyterCell): boolean {
  return type === "raw" && /^\s*---/.test(source);
}

/** Returns the Markdown of a text cell. Quarto's front matter and `:::` lines can be in raw cells. */
function getProse(cell: JupyterCell, place: Range, notes: Notes): string {
  const { cell_type: type, source } = cell;
  if (isRawYaml(cell)) return source.trimStart();
  const tag = findHidingTag(cell);
  if (tag) notes.addDropped(place, `the whole cell, which is tagged ${tag}`);
  else if (type === "raw" && !/^\s*(?::::|<!--|-->|$)/.test(source))
    notes.addTask(place, "this raw cell is dropped. Rewrite it in MDX");
  else return closeFence(source);
  return "";
}

/** Closes a code block that only the end of its cell closes. */
function closeFence(markdown: string): string {
  if (!/```|~~~/.test(markdown)) return markdown;
  const last = parseMarkdown(`${markdown}\n\nend`).at(-1);
  if (last?.type !== "code") return markdown;
  const [fence = ""] = /`+|~+/.exec(markdown.slice(last.position?.start.offset)) ?? [];
  return `${markdown}\n${fence}`;
}

function createLocator(file: string, text: string, starts: readonly number[]): Source["locate"] {
  const findLine = createLineFinder(text);
  const findCell = (at: number) => starts.findLastIndex((start) => start <= at);
  return ({ start, end }) => {
    const [first, last] = [Math.max(findCell(start), 0), findCell(end - 1)];
    if (last > first) return `${file}: cells ${formatSpan(first + 1, last + 1)}`;
    if (start === end) return `${file}: cell ${first + 1}`;
    const before = findLine(starts[first] ?? 0) - 1;
    const lines = formatSpan(findLine(start) - before, findLine(end - 1) - before);
    return `${file}: cell ${first + 1}:${lines}`;
  };
}
