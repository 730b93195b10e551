import { existsSync, mkdirSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { createTemporaryDirectory } from "@receipts/disk/cleanup-on-exit.ts";
import { librarySources } from "../bosatsu/library/sources.ts";

/** Copies of the Bosatsu library's sources on disk, so that editors can open them. */
export type LibraryCopies = {
  /** Returns whether a path is one of the copies. */
  readonly contains: (file: string) => boolean;
  /** Writes the copy of a library source and returns its path. */
  readonly writeCopy: (path: string) => string;
};

export function getLibraryText(file: string): string {
  return librarySources.find((it) => it.path === file)?.text ?? "";
}

/** Creates the manager of library copies. Its private temporary directory is created on first use. */
export function createLibraryCopies(): LibraryCopies {
  const copies = new Set<string>();
  let directory: string | undefined;
  return {
    contains: (file) => copies.has(normalizeDriveLetter(file)),
    writeCopy: (file) => {
      // The system may clean its temporary directory during a long session.
      if (directory === undefined || !existsSync(directory)) directory = createPrivateDirectory();
      const copy = `${directory}/${file}`;
      mkdirSync(path.dirname(copy), { recursive: true });
      writeFileSync(copy, getLibraryText(file));
      copies.add(normalizeDriveLetter(copy));
      return copy;
    },
  };
}

/** Lowercases a Windows drive letter, as VS Code does in the URIs that it sends. */
function normalizeDriveLetter(file: string): string {
  return file.replace(/^[A-Z]:/, (drive) => drive.toLowerCase());
}

/** Creates a directory that only this user can read, and removes it when the process ends. */
function createPrivateDirectory(): string {
  // Editors may resolve symbolic links, and on macOS the temporary directory is behind one.
  const directory = createTemporaryDirectory(path.join(realpathSync(tmpdir()), "yichus-library-"));
  // Windows has no shell to remove it.
  process.once("exit", () => rmSync(directory, { recursive: true, force: true }));
  return directory.replaceAll("\\", "/");
}
