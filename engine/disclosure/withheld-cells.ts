import { readChunks } from "./file-text.ts";
import type { NamedFiles } from "./withheld-rows.ts";

// Finds a column of long values, such as addresses, in any order and without the rest of their rows.

/** The different values that make an output a suspect. */
const suspectCellsMin = 20;

/** A shorter value, such as a price, occurs by chance. */
const cellBytesMin = 8;

/** Only the start of a larger withheld file is searched for single values. */
const searchedBytesMax = 16_777_216;

const cellPattern = new RegExp(`[\\w@.\\x80-\\xff-]{${cellBytesMin},}`, "g");

/** A summary by day has the dates of its input. */
const datePattern = /^\d{4}-\d\d-\d\d(?:T\d\d)?$/;

/** Returns, for each text, the name of a withheld file with which it shares values that the file has only once. */
export function findSharedCells(
  texts: readonly (readonly Buffer[])[],
  withheld: NamedFiles,
  publicFiles: NamedFiles,
): readonly (string | undefined)[] {
  const cells = texts.map((parts) => new Set(parts.flatMap(listCells)));
  const wanted = new Set(cells.flatMap((own) => (own.size < suspectCellsMin ? [] : [...own])));
  const owners = new Map<string, string>();
  for (const [name, content] of wanted.size === 0 ? [] : withheld)
    for (const [cell, count] of countCells(readChunks(content), wanted))
      if (count === 1 && !datePattern.test(cell)) owners.set(cell, name);
  for (const [, content] of owners.size < suspectCellsMin ? [] : publicFiles)
    for (const cell of countCells(readChunks(content), wanted).keys()) owners.delete(cell);
  return cells.map(
    (own) => [...own].flatMap((cell) => owners.get(cell) ?? [])[suspectCellsMin - 1],
  );
}

function countCells(chunks: Iterable<Buffer>, wanted: ReadonlySet<string>) {
  const counts = new Map<string, number>();
  let bytes = 0;
  for (const chunk of chunks) {
    for (const cell of listCells(chunk))
      if (wanted.has(cell)) counts.set(cell, (counts.get(cell) ?? 0) + 1);
    bytes += chunk.length;
    if (bytes >= searchedBytesMax) break;
  }
  return counts;
}

function listCells(bytes: Buffer): readonly string[] {
  return bytes.toString("latin1").match(cellPattern) ?? [];
}
