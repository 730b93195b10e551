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
import { describeFsError } from "./fs-error.ts";
import { resolveWriteTarget, type WriteTarget } from "./write-target.ts";

/** A file to be written. Its text comes in chunks, since it may be too long for one string. */
export type NewFile = { readonly path: string; readonly pieces: Iterable<string> };

/** A file that cannot be written. `why` completes the message "cannot be written: ". */
export type WriteError = { readonly path: string; readonly why: string };

/** Writes one file atomically. On failure, returns a reason that follows "cannot be written: ". */
export function writeFileAtomic(path: string, pieces: Iterable<string>): string | undefined {
  return writeFilesAtomic([{ path, pieces }])?.why;
}

/**
 * Writes all of the files or none. Each goes into a temporary file first and is renamed when all are
 * complete. Links are followed, and devices and pipes are written directly. If producing the pieces
 * throws, the error is rethrown and no file changes.
 */
export function writeFilesAtomic(files: readonly NewFile[]): WriteError | undefined {
  const stagedFiles: StagedFile[] = [];
  let path = "";
  const forEachFile = <Item extends { readonly path: string }>(
    items: readonly Item[],
    action: (item: Item) => void,
  ) => {
    for (const item of items) {
      path = item.path;
      action(item);
    }
  };
  try {
    const devices: NewFile[] = [];
    forEachFile(files, (file) => {
      const destination = resolveWriteTarget(file.path);
      if (destination.kind === "device") devices.push(file);
      else stagedFiles.push(stageFile(file, destination));
    });
    forEachFile(stagedFiles, ({ temporaryPath, mode, pieces }) =>
      writePieces(temporaryPath, pieces, mode),
    );
    // A write to a device cannot be undone, so it waits until all temporary files are complete.
    forEachFile(devices, (file) => writePieces(file.path, file.pieces));
    forEachFile(stagedFiles, (staged) => moveIntoPlace(staged, stagedFiles.length > 1));
    return undefined;
  } catch (error) {
    for (const staged of stagedFiles) staged.undo();
    return { path, why: describeFsError(error) };
  } finally {
    for (const { directory } of stagedFiles) rmSync(directory, { recursive: true, force: true });
  }
}

type StagedFile = NewFile & {
  /** A temporary directory on the target's file system. */
  readonly directory: string;
  readonly temporaryPath: string;
  readonly target: string;
  /** The permissions of the old file, which the new one inherits. */
  readonly mode: number | undefined;
  /** Restores the previous state of the target. */
  undo: () => void;
};

function stageFile(
  file: NewFile,
  { path: target, ...destination }: Exclude<WriteTarget, Device>,
): StagedFile {
  const directory = mkdtempSync(join(dirname(target), ".unfinished-"));
  const mode = destination.kind === "file" ? Number(destination.stat.mode) & 0o777 : undefined;
  return {
    ...file,
    directory,
    temporaryPath: join(directory, "new"),
    target,
    mode,
    undo: () => undefined,
  };
}

type Device = { readonly kind: "device" };

function moveIntoPlace(staged: StagedFile, mayBeUndone: boolean): void {
  const { directory, target, mode } = staged;
  const backupPath = join(directory, "old");
  if (mayBeUndone && mode !== undefined) backUp(target, backupPath);
  renameSync(staged.temporaryPath, target);
  if (!mayBeUndone) return;
  staged.undo = () => (mode === undefined ? rmSync(target) : renameSync(backupPath, target));
}

/** Backs a file up by a hard link, or by a copy where the file system has no links. */
function backUp(file: string, backupPath: string): void {
  try {
    linkSync(file, backupPath);
  } catch {
    copyFileSync(file, backupPath);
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
