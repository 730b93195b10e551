import {
  closeSync,
  copyFileSync,
  linkSync,
  mkdirSync,
  openSync,
  renameSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { dirname, join } from "node:path";
import { deferSignals } from "./defer-signals.ts";
import { describeFsError } from "./fs-error.ts";
import { createStagingDirectory, deleteStagingDirectory } from "./staging.ts";
import { resolveWriteTarget, type WriteTarget } from "./write-target.ts";

/** A file to be written. Its content comes in chunks, since it may be too long for one string. */
export type FileToWrite = { readonly path: string; readonly chunks: Iterable<string | Uint8Array> };

/** A file that cannot be written. `reason` is printed after "cannot be written: ". */
export type WriteError = { readonly path: string; readonly reason: string };

/** Writes one file atomically. On failure, returns the reason, which is printed after "cannot be written: ". */
export function writeFileAtomic(path: string, chunks: Iterable<string>): string | undefined {
  return writeFilesAtomic([{ path, chunks }])?.reason;
}

/**
 * Writes either all of the files or none of them. Each file is first written to a temporary file, and the temporary
 * files are renamed into place once all of them are complete. Links are followed, and devices and pipes are written
 * directly. If iterating over the chunks throws, the error is rethrown and no file changes. Ctrl-C waits for the last
 * rename.
 */
export function writeFilesAtomic(files: readonly FileToWrite[]): WriteError | undefined {
  const stagedFiles: StagedFile[] = [];
  let currentPath = "";
  const forEachFile = <Item extends { readonly path: string }>(
    items: readonly Item[],
    action: (item: Item) => void,
  ) => {
    for (const item of items) {
      currentPath = item.path;
      action(item);
    }
  };
  try {
    const devices: FileToWrite[] = [];
    const regularFiles: (FileToWrite & { readonly destination: FileTarget })[] = [];
    forEachFile(files, (file) => {
      const destination = resolveWriteTarget(file.path);
      if (destination.kind === "device") devices.push(file);
      else regularFiles.push({ ...file, destination });
    });
    // A pipe can block forever, so a write to one must remain interruptible.
    if (devices.length === 0) deferSignals();
    forEachFile(regularFiles, (file) => stagedFiles.push(stageFile(file, file.destination)));
    forEachFile(stagedFiles, ({ temporaryPath, mode, chunks }) =>
      writeChunks(temporaryPath, chunks, mode),
    );
    // A write to a device cannot be undone, so it waits until all temporary files are complete.
    forEachFile(devices, (file) => writeChunks(file.path, file.chunks));
    deferSignals();
    forEachFile(stagedFiles, (staged) => moveIntoPlace(staged, stagedFiles.length > 1));
    return undefined;
  } catch (error) {
    for (const staged of stagedFiles) staged.undo();
    return { path: currentPath, reason: describeFsError(error) };
  } finally {
    for (const { directory } of stagedFiles) deleteStagingDirectory(directory);
  }
}

/**
 * Replaces files below `base` one by one, each atomically, and creates their directories. Unlike `writeFilesAtomic`, it
 * replaces a link instead of following it, does not keep permissions, and throws on failure.
 */
export function replaceFiles(
  base: string,
  files: Iterable<readonly [name: string, content: string | Uint8Array]>,
  mode?: number,
): void {
  let directory: string | undefined;
  try {
    for (const [name, content] of files) {
      const target = join(base, name);
      mkdirSync(dirname(target), { recursive: true });
      if (directory === undefined) deferSignals();
      directory ??= createStagingDirectory(base);
      writeChunks(join(directory, "new"), [content], mode);
      renameSync(join(directory, "new"), target);
    }
  } finally {
    if (directory !== undefined) deleteStagingDirectory(directory);
  }
}

type StagedFile = FileToWrite & {
  /** A temporary directory on the target's file system. */
  readonly directory: string;
  readonly temporaryPath: string;
  readonly target: string;
  /** The permissions of the old file, which the new one inherits. */
  readonly mode: number | undefined;
  /** Restores the previous state of the target. */
  undo: () => void;
};

function stageFile(file: FileToWrite, { path: target, ...destination }: FileTarget): StagedFile {
  const directory = createStagingDirectory(dirname(target));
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

type FileTarget = Exclude<WriteTarget, { readonly kind: "device" }>;

function moveIntoPlace(staged: StagedFile, needsRollback: boolean): void {
  const { directory, target, mode } = staged;
  const backupPath = join(directory, "old");
  if (needsRollback && mode !== undefined) backUp(target, backupPath);
  renameSync(staged.temporaryPath, target);
  if (!needsRollback) return;
  staged.undo = () => (mode === undefined ? rmSync(target) : renameSync(backupPath, target));
}

/** Backs up a file with a hard link, or with a copy if the file system does not support hard links. */
function backUp(file: string, backupPath: string): void {
  try {
    linkSync(file, backupPath);
  } catch {
    copyFileSync(file, backupPath);
  }
}

function writeChunks(path: string, chunks: FileToWrite["chunks"], mode?: number): void {
  const fd = openSync(path, "w", mode);
  try {
    for (const chunk of chunks) writeFileSync(fd, chunk);
  } finally {
    closeSync(fd);
  }
}
