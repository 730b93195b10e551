import { existsSync, lstatSync, readdirSync, rmSync } from "node:fs";
import path from "node:path";
import { isDeepStrictEqual } from "node:util";
import { describeFsError } from "@receipts/disk/fs-error.ts";
import { deleteAbandonedStaging } from "@receipts/disk/staging.ts";
import { replaceFiles } from "@receipts/disk/write.ts";
import { withoutCarriageReturns } from "../audit/standalone/index.ts";
import { sha256 } from "../bytes.ts";
import { foldCase, isCaseAlias } from "../paths/letter-case.ts";
import { UnusableFileError } from "../unusable-file.ts";
import { deleteFile, inspectPath, isInside, readInside, replaceFile } from "./files.ts";
import {
  appendToRecord,
  applyLine,
  formatRecord,
  type RecordEntry,
  type RecordLine,
  readRecord,
} from "./record.ts";

// Every generated file is written and deleted through this module. The operations are synchronous, so those of
// concurrent runs cannot interleave.

/** A directory that receipts may share with the user. All names are relative to it. */
export type OwnedDirectory = {
  readonly base: string;
  /** The path of its record. */
  readonly record: string;
  /** Further owned files as name and digest, taken from a document that receipts wrote. */
  readonly listed?: () => Iterable<readonly [string, string]>;
  /** Whether an owned file may be overwritten after its content changed. It is never deleted then. */
  readonly mayRestore?: (name: string, isWritten: boolean) => boolean;
  /** Whether a file that already has the content to be written becomes owned. */
  readonly adoptsIdentical?: boolean;
  /** The last sentence of a refusal. */
  readonly advice?: string;
};

export type FileChanges = {
  readonly write?: ReadonlyMap<string, Buffer>;
  /** Selects the owned files to delete, apart from those that are written. */
  readonly remove?: (name: string) => boolean;
  /** Paths at which no file with content may remain. */
  readonly absent?: readonly string[];
};

/** A refusal names at most this many paths. */
const shownMax = 10;

const defaultAdvice = "Move or delete what is in the way, then try again.";

/**
 * Writes and deletes files. Throws `UnusableFileError`, and changes nothing, if a file to write is in conflict with one
 * that is not owned. Returns the files that were not deleted because their content changed.
 */
export function changeFiles(directory: OwnedDirectory, change: FileChanges): readonly string[] {
  const { base, record } = directory;
  const { write = new Map<string, Buffer>(), remove, absent = [] } = change;
  return withFsErrorMessage(base, () => {
    const { entries, adopted, unchanged, edited } = planChange(directory, write, remove);
    const left = absent.find((name) => !unchanged.has(name) && readInside(base, name)?.length);
    if (left !== undefined)
      throw new UnusableFileError(`${formatNotOwned(base, left)}\n${defaultAdvice}`);
    const digests = [...write].map(([name, bytes]) => [sha256(bytes), name] as const);
    const log = (lines: readonly RecordLine[]) => {
      appendToRecord(record, lines);
      for (const line of lines) applyLine(entries, line);
    };
    // Adopted files are logged too, because the document that lists them may be replaced next.
    log([...adopted, ...digests.map((each): RecordLine => ["writing", ...each])]);
    log([...unchanged].map((name): RecordLine => ["deleting", "", name]));
    deleteAbandonedStaging(base);
    // The record may have two names of one file.
    for (const name of unchanged) if (existsSync(path.join(base, name))) deleteFile(base, name);
    replaceFiles(base, write);
    log(digests.map((each): RecordLine => ["written", ...each]));
    if (remove !== undefined && existsSync(record)) {
      const present = [...entries].filter(([name]) => inspectPath(base, name).kind === "file");
      replaceFile(path.dirname(record), path.basename(record), formatRecord(new Map(present)));
    }
    return edited;
  });
}

/**
 * Throws `UnusableFileError` unless these files can be written. Changes nothing. Returns the files selected by `remove`
 * that would not be deleted because their content changed.
 */
export function checkWritable(
  directory: OwnedDirectory,
  names: Iterable<string>,
  remove?: FileChanges["remove"],
): readonly string[] {
  const write = new Map([...names].map((name) => [name, undefined]));
  return withFsErrorMessage(directory.base, () => planChange(directory, write, remove).edited);
}

/** Deletes the record, once another document lists the owned files. */
export function deleteRecord({ record }: OwnedDirectory): void {
  if (readRecord(record) !== undefined) rmSync(record, { force: true });
}

/** Returns a path as the user would type it. */
export function formatPath(base: string, name = ""): string {
  return path.relative(process.cwd(), path.join(base, name)) || ".";
}

function planChange(
  directory: OwnedDirectory,
  write: ReadonlyMap<string, Buffer | undefined>,
  remove: FileChanges["remove"],
) {
  for (;;) {
    const recorded = readRecord(directory.record);
    try {
      return planFromRecord(directory, write, remove);
    } catch (error) {
      // Another process, such as a development server, may have replaced a file since the record was read.
      if (isDeepStrictEqual(readRecord(directory.record), recorded)) throw error;
    }
  }
}

function planFromRecord(
  directory: OwnedDirectory,
  write: ReadonlyMap<string, Buffer | undefined>,
  remove: FileChanges["remove"],
) {
  const { base, advice = defaultAdvice } = directory;
  const { entries, adopted } = listOwnedFiles(directory);
  const [unchanged, edited] = [new Set<string>(), [] as string[]];
  // A file that is renamed by letter case is in its own way, so it is deleted first.
  const written = new Map([...write.keys()].map((name) => [foldCase(name), name]));
  const findNewName = (name: string) => {
    const other = written.get(foldCase(name));
    return other !== undefined && isCaseAlias(base, name, other) ? other : undefined;
  };
  const renamed = new Set<string | undefined>();
  for (const [name, entry] of entries) {
    const newName = findNewName(name);
    const isRemoved = (newName !== undefined || remove?.(name)) && !write.has(name);
    const bytes = isRemoved ? readInside(base, name) : undefined;
    if (bytes === undefined) continue;
    if (matches(bytes, entry)) {
      unchanged.add(name);
      renamed.add(newName);
    } else if (newName === undefined) edited.push(name);
  }
  const state = [...write]
    .filter(([name]) => !renamed.has(name))
    .flatMap(
      ([name, bytes]) => findConflict(directory, { name, bytes }, { entries, unchanged }) ?? [],
    );
  const conflicts = [...new Set(state)];
  if (conflicts.length === 0) return { entries, adopted, unchanged, edited };
  const more = conflicts.length > shownMax ? [`… and ${conflicts.length - shownMax} more.`] : [];
  throw new UnusableFileError([...conflicts.slice(0, shownMax), ...more, advice].join("\n"));
}

/** Returns the recorded and the listed files. A name that leads outside the directory is ignored. */
function listOwnedFiles({ base, record, listed }: OwnedDirectory) {
  const recorded = readRecord(record);
  if (recorded === undefined) {
    throw new UnusableFileError(
      `${formatPath(record)} already exists and is not a record written by receipts. Move or delete it.`,
    );
  }
  const entries = new Map([...recorded].filter(([name]) => isInside(name)));
  const adopted: RecordLine[] = [];
  for (const [name, digest] of listed?.() ?? []) {
    const bytes = entries.get(name)?.digests.includes(digest) ? undefined : readInside(base, name);
    if (bytes === undefined) continue;
    const line: RecordLine = [sha256(bytes) === digest ? "written" : "writing", digest, name];
    applyLine(entries, line);
    adopted.push(line);
  }
  return { entries, adopted };
}

/** Returns why a file must not be written, if there is a reason. */
function findConflict(
  { base, mayRestore, adoptsIdentical }: OwnedDirectory,
  { name, bytes }: { readonly name: string; readonly bytes: Buffer | undefined },
  owned: {
    readonly entries: ReadonlyMap<string, RecordEntry>;
    readonly unchanged: ReadonlySet<string>;
  },
): string | undefined {
  if (!isInside(name)) return `${JSON.stringify(name)} is not a file inside ${formatPath(base)}.`;
  const state = inspectPath(base, name);
  if (state.kind === "blocked") {
    const shown = formatPath(base, state.by);
    if (state.isLink) return `${shown} is a symbolic link, which receipts does not write through.`;
    if (owned.unchanged.has(state.by) || isEmptied(base, state.by, owned.unchanged))
      return undefined;
    return `${shown} already exists and is not a ${state.by === name ? "regular file" : "directory"}.`;
  }
  const entry = owned.entries.get(name);
  if (entry && mayRestore?.(name, entry.isWritten)) return undefined;
  const present = readInside(base, name);
  if (present === undefined || (adoptsIdentical && bytes?.equals(present))) return undefined;
  if (matches(present, entry)) return undefined;
  return formatNotOwned(base, name);
}

function formatNotOwned(base: string, name: string): string {
  return `${formatPath(base, name)} already exists and was not written by receipts, or was changed since.`;
}

/** Returns whether a directory disappears when these files are deleted. */
function isEmptied(base: string, name: string, deleted: ReadonlySet<string>): boolean {
  if (!lstatSync(path.join(base, name)).isDirectory()) return false;
  const children = readdirSync(path.join(base, name)).map((child) => `${name}/${child}`);
  return (
    children.length > 0 &&
    children.every((child) => deleted.has(child) || isEmptied(base, child, deleted))
  );
}

/** Compares a file with its entry. A git checkout with `autocrlf` does not count as a change. */
function matches(bytes: Buffer, entry: RecordEntry | undefined): boolean {
  if (entry === undefined) return false;
  const { digests } = entry;
  if (digests.includes(sha256(bytes))) return true;
  const withoutReturns = Buffer.from(withoutCarriageReturns(bytes));
  return digests.includes(sha256(withoutReturns));
}

/** Turns a file system error into a message. */
function withFsErrorMessage<Result>(base: string, work: () => Result): Result {
  try {
    return work();
  } catch (error) {
    if (!(error instanceof Error && "syscall" in error)) throw error;
    throw new UnusableFileError(
      `${formatPath(base)}: cannot be written: ${describeFsError(error)}.`,
    );
  }
}
