import fs from "node:fs";
import os from "node:os";
import path from "node:path";
import { createTemporaryDirectory } from "@receipts/disk/cleanup-on-exit.ts";
import { prepareRecoveryDirectory } from "../../ownership/backups.ts";
import { isCovered } from "../../paths/globs.ts";
import { artifactsDirectory, inRoot } from "../../project.ts";
import { isDependencyDirectory } from "../inputs/dependencies.ts";
import { isNeverInput } from "../inputs/project-view.ts";
import { isCache } from "./project-copy.ts";

/** A larger file is watched, but has no backup. */
const backupBytesMax = 268_435_456;

/** The state of the project's files, with backups. Names are relative to the project. */
export type ProjectSnapshot = {
  /** Returns the files that were created, written or deleted since the last call. */
  readonly findChanges: () => readonly string[];
  /** Returns whether a file belongs to installed libraries, which have no backup. */
  readonly isLibrary: (name: string) => boolean;
  /** Returns whether a file's content, or its absence, is as in the snapshot. */
  readonly isIntact: (name: string) => boolean;
  /** Takes the current version of a file as the one to restore. */
  readonly adopt: (name: string) => void;
  /** Returns a file to its state in the snapshot, and saves the version that this replaces. Throws if it cannot. */
  readonly restore: (name: string) => string | undefined;
  /** Saves the snapshot's version of a file for the user. Returns its path, if there is such a version. */
  readonly saveOriginal: (name: string) => string | undefined;
  readonly close: () => void;
};

type FileState = { readonly stamp: string; readonly size: number; readonly isLibrary: boolean };

/** Takes a snapshot of the project without the paths that match `skipped`. */
export function takeSnapshot(skipped: readonly string[]): ProjectSnapshot {
  const backups = createTemporaryDirectory(path.join(os.tmpdir(), "receipts-backup-"));
  let latest = listFiles(skipped);
  const original = new Map(latest);
  const getBackup = (name: string) => path.join(backups, name);
  const backUp = (name: string, { size, isLibrary }: FileState) => {
    try {
      if (!isLibrary && size <= backupBytesMax) copyEntry(inRoot(name), getBackup(name));
    } catch {
      // It is reported as a file without a backup if it changes.
    }
  };
  for (const [name, state] of original) backUp(name, state);
  return {
    findChanges() {
      const before = latest;
      latest = listFiles(skipped);
      const names = new Set([...before.keys(), ...latest.keys()]);
      return [...names]
        .filter((name) => before.get(name)?.stamp !== latest.get(name)?.stamp)
        .sort();
    },
    isLibrary: (name) => (latest.get(name) ?? original.get(name))?.isLibrary ?? false,
    isIntact: (name) =>
      original.has(name) ? isSameFile(inRoot(name), getBackup(name)) : !exists(inRoot(name)),
    adopt(name) {
      const state = latest.get(name);
      fs.rmSync(getBackup(name), { force: true, recursive: true });
      original.delete(name);
      if (state === undefined) return;
      original.set(name, state);
      backUp(name, state);
    },
    restore(name) {
      if (original.has(name) && !exists(getBackup(name))) throw new Error("it has no backup");
      const saved = save(inRoot(name), name, "changed");
      if (original.has(name)) copyEntry(getBackup(name), inRoot(name));
      else fs.rmSync(inRoot(name), { force: true });
      latest.delete(name);
      if (original.has(name)) latest.set(name, getState(name, false));
      return saved;
    },
    saveOriginal: (name) => save(getBackup(name), name, "original"),
    close: () => fs.rmSync(backups, { recursive: true, force: true }),
  };
}

/** Copies a file to a place in the project where it replaces nothing, and returns that place. */
function save(file: string, name: string, version: "changed" | "original"): string | undefined {
  if (!exists(file)) return undefined;
  const directory = prepareRecoveryDirectory();
  for (let number = 1; ; number += 1) {
    const target = `${directory}/${version}-${number}/${name}`;
    if (exists(inRoot(target))) continue;
    copyEntry(file, inRoot(target));
    return target;
  }
}

/** Lists files and symbolic links. Tools write to their caches freely, so those are left out. */
function listFiles(skipped: readonly string[]): Map<string, FileState> {
  const files = new Map<string, FileState>();
  const excluded = [...skipped, artifactsDirectory];
  const isWatched = (name: string, isLibrary: boolean) =>
    isLibrary ? !/\/(?:__pycache__|\.cache)$/.test(name) : !isSkipped(name, excluded);
  const add = (name: string, entry: fs.Dirent, isLibrary: boolean): void => {
    try {
      if (entry.isFile() || entry.isSymbolicLink()) files.set(name, getState(name, isLibrary));
      else if (entry.isDirectory()) visit(name, isLibrary || isDependencyDirectory(name));
    } catch {
      // It is unreadable, or has just been deleted.
    }
  };
  const visit = (directory: string, isLibrary: boolean): void => {
    for (const entry of fs.readdirSync(inRoot(directory), { withFileTypes: true })) {
      const name = path.posix.join(directory, entry.name);
      if (isWatched(name, isLibrary)) add(name, entry, isLibrary);
    }
  };
  visit(".", false);
  return files;
}

function isSkipped(name: string, excluded: readonly string[]): boolean {
  return isNeverInput(name) || isCovered(name, excluded) || isCache(name);
}

function getState(name: string, isLibrary: boolean): FileState {
  const { ino, size, mtimeNs, ctimeNs } = fs.lstatSync(inRoot(name), { bigint: true });
  return { stamp: `${ino}:${size}:${mtimeNs}:${ctimeNs}`, size: Number(size), isLibrary };
}

/** Copies a file with its mode and times, or a symbolic link. Never writes through a link at the target. */
function copyEntry(source: string, target: string): void {
  const stat = fs.lstatSync(source);
  fs.mkdirSync(path.dirname(target), { recursive: true });
  fs.rmSync(target, { force: true });
  if (stat.isSymbolicLink()) {
    fs.symlinkSync(fs.readlinkSync(source), target);
    return;
  }
  fs.copyFileSync(source, target, fs.constants.COPYFILE_FICLONE);
  fs.utimesSync(target, stat.atime, stat.mtime);
}

function isSameFile(one: string, other: string): boolean {
  const [left, right] = [one, other].map((file) => fs.lstatSync(file, { throwIfNoEntry: false }));
  if (!left?.isFile() || !right?.isFile() || left.size !== right.size) return false;
  return left.mode === right.mode && fs.readFileSync(one).equals(fs.readFileSync(other));
}

function exists(file: string): boolean {
  return fs.lstatSync(file, { throwIfNoEntry: false }) !== undefined;
}
