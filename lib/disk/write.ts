import {
  closeSync,
  copyFileSync,
  linkSync,
  mkdtempSync,
  openSync,
  renameSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { dirname, join } from "node:path";
import { type Target, targetOf } from "./target.ts";
import { whyNot } from "./why.ts";

/** A file to be written. Its text comes in pieces, as it may be too long for one string. */
export type NewFile = { readonly path: string; readonly pieces: Iterable<string> };

/** A file that cannot be written; `why` continues "cannot be written: ". */
export type WriteFault = { readonly path: string; readonly why: string };

/** Writes one file atomically. On failure, returns words that follow "cannot be written: ". */
export function writeWhole(path: string, pieces: Iterable<string>): string | undefined {
  return writeTogether([{ path, pieces }])?.why;
}

/**
 * Writes all of the files or none. Each goes into a temporary file first and is renamed when all are
 * complete. Links are followed, and devices and pipes are written directly. If producing the pieces
 * throws, the error is rethrown and no file changes.
 */
export function writeTogether(files: readonly NewFile[]): WriteFault | undefined {
  const drafts: Draft[] = [];
  let path = "";
  const inTurn = <Item extends { readonly path: string }>(
    items: readonly Item[],
    work: (item: Item) => void,
  ) => {
    for (const item of items) {
      path = item.path;
      work(item);
    }
  };
  try {
    const devices: NewFile[] = [];
    inTurn(files, (file) => {
      const place = targetOf(file.path);
      if (place.holds === "device") devices.push(file);
      else drafts.push(draftOf(file, place));
    });
    inTurn(drafts, ({ draft, mode, pieces }) => writePieces(draft, pieces, mode));
    // A write to a device cannot be undone, so it waits until all drafts are complete.
    inTurn(devices, (file) => writePieces(file.path, file.pieces));
    inTurn(drafts, (draft) => moveInto(draft, drafts.length > 1));
    return undefined;
  } catch (error) {
    for (const draft of drafts) draft.undo();
    return { path, why: whyNot(error) };
  } finally {
    for (const { folder } of drafts) rmSync(folder, { recursive: true, force: true });
  }
}

type Draft = NewFile & {
  /** A temporary folder on the target's file system. */
  readonly folder: string;
  readonly draft: string;
  readonly target: string;
  /** The permissions of the old file, which the new one inherits. */
  readonly mode: number | undefined;
  /** Puts back what was there. */
  undo: () => void;
};

function draftOf(file: NewFile, { path: target, ...place }: Exclude<Target, Device>): Draft {
  const folder = mkdtempSync(join(dirname(target), ".unfinished-"));
  const mode = place.holds === "file" ? Number(place.stat.mode) & 0o777 : undefined;
  return { ...file, folder, draft: join(folder, "new"), target, mode, undo: () => undefined };
}

type Device = { readonly holds: "device" };

function moveInto(draft: Draft, mayBeUndone: boolean): void {
  const { folder, target, mode } = draft;
  const old = join(folder, "old");
  if (mayBeUndone && mode !== undefined) keep(target, old);
  renameSync(draft.draft, target);
  if (!mayBeUndone) return;
  draft.undo = () => (mode === undefined ? rmSync(target) : renameSync(old, target));
}

/** Backs a file up by a hard link, or by a copy where the file system has no links. */
function keep(file: string, as: string): void {
  try {
    linkSync(file, as);
  } catch {
    copyFileSync(file, as);
  }
}

function writePieces(path: string, pieces: Iterable<string>, mode?: number): void {
  const file = openSync(path, "w", mode);
  try {
    for (const piece of pieces) writeFileSync(file, piece);
  } finally {
    closeSync(file);
  }
}
