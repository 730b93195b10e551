import { appendFileSync, lstatSync, mkdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { tryParseJson } from "@receipts/formats/json/try-parse-json.ts";
import { z } from "zod";

// The record of the files that receipts wrote into one directory. It is a log with one JSON array per line. A file
// is logged as `writing` before it appears and as `written` afterwards, so a killed process leaves no file
// unrecorded. A deletion is announced too. Lines are appended, so several processes can share a record.

/** What is known about one owned path. */
export type RecordEntry = {
  /** The SHA-256 digests that the file may have if nobody else changed it. */
  readonly digests: readonly string[];
  /** False if the file may be absent, so that only a digest can tell it from a new file of the user's. */
  readonly isWritten: boolean;
};

const lineSchema = z.tuple([z.enum(["writing", "written", "deleting"]), z.string(), z.string()]);

/** A state, a digest (empty for a deletion) and a path. */
export type RecordLine = z.infer<typeof lineSchema>;

const header = "# receipts.owned/1: the files that receipts may replace or delete. Do not edit.\n";

/** The record that was read last. */
let parsed = { text: "", entries: new Map<string, RecordEntry>() };

/** Reads a record, skipping damaged lines. Returns undefined if the path is taken by something else. */
export function readRecord(file: string): Map<string, RecordEntry> | undefined {
  const stat = lstatSync(file, { throwIfNoEntry: false });
  if (stat === undefined) return new Map();
  if (!stat.isFile()) return undefined;
  const text = readFileSync(file, "utf8");
  // The header itself is incomplete if the first write was interrupted.
  if (!text.startsWith(header) && !header.startsWith(text)) return undefined;
  return parseRecord(text);
}

/** One command reads a record many times, and it mostly grows at its end, so only the new lines are parsed. */
function parseRecord(text: string): Map<string, RecordEntry> {
  const isContinued = text.startsWith(parsed.text) && parsed.text.endsWith("\n");
  const entries = new Map(isContinued ? parsed.entries : []);
  for (const line of parseLines(text.slice(isContinued ? parsed.text.length : 0)))
    applyLine(entries, line);
  parsed = { text, entries: new Map(entries) };
  return entries;
}

/** Reads the lines of a record, including those that later ones have superseded. */
export function readRecordLines(file: string): readonly RecordLine[] {
  return readRecord(file)?.size ? parseLines(readFileSync(file, "utf8")) : [];
}

function parseLines(text: string): readonly RecordLine[] {
  return text.split("\n").flatMap((each) => {
    const line = each === "" ? undefined : lineSchema.safeParse(tryParseJson(each)).data;
    return line === undefined ? [] : [line];
  });
}

/** Updates the entries with one line. */
export function applyLine(
  entries: Map<string, RecordEntry>,
  [state, digest, name]: RecordLine,
): void {
  const { digests = [], isWritten = false } = entries.get(name) ?? {};
  if (state === "written") entries.set(name, { digests: [digest], isWritten: true });
  else if (state === "deleting") entries.set(name, { digests, isWritten: false });
  else entries.set(name, { digests: [...new Set([...digests, digest])], isWritten });
}

export function appendToRecord(file: string, lines: readonly RecordLine[]): void {
  if (lines.length === 0) return;
  mkdirSync(path.dirname(file), { recursive: true });
  const size = lstatSync(file, { throwIfNoEntry: false })?.size ?? 0;
  // The leading line break ends a line that a killed process left incomplete.
  appendFileSync(file, `${header.slice(size) || "\n"}${formatLines(lines)}`);
}

/** Returns the shortest record with these entries. */
export function formatRecord(entries: ReadonlyMap<string, RecordEntry>): string {
  const lines = [...entries].flatMap(([name, { digests, isWritten }]) =>
    digests.map(
      (digest, at): RecordLine => [isWritten && at === 0 ? "written" : "writing", digest, name],
    ),
  );
  return `${header}${formatLines(lines)}`;
}

function formatLines(lines: readonly RecordLine[]): string {
  return lines.map((line) => `${JSON.stringify(line)}\n`).join("");
}
