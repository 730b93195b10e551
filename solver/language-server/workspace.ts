import path from "node:path";
import type { Files } from "@receipts/command-line/world.ts";
import type { InitializeParams } from "vscode-languageserver";
import type { Source } from "../bosatsu/tree/source.ts";
import { isOutdated, readClosedFiles } from "./closed-files.ts";
import { type Library, temporaryLibrary } from "./library-files.ts";
import { pathOf } from "./places.ts";
import { createProject, type Project } from "./project.ts";

/** The state of one editor session. */
export type Workspace = {
  readonly project: Project;
  readonly library: Library;
  readonly files: Files;
  /** Records that any file may have changed, so that the next `current` rereads them all. */
  readonly invalidate: () => void;
  /** Rereads all closed files now, and warns if some were left out. */
  readonly reread: () => void;
  /** Returns the programs that `select` picks, with the current disk contents of their closed files. */
  readonly current: (select: () => Programs) => Programs;
};

type Programs = readonly (readonly Source[])[];

export function createWorkspace(
  { workspaceFolders, rootUri }: InitializeParams,
  files: Files,
  warn: (message: string) => void,
): Workspace {
  const uris = workspaceFolders?.map(({ uri }) => uri) ?? (rootUri ? [rootUri] : []);
  // `join` with "." drops a trailing slash.
  const folders = uris.flatMap((uri) => pathOf(uri) ?? []).map((it) => path.posix.join(it, "."));
  const library = temporaryLibrary();
  const project = createProject(library.contains);
  let isInvalid = true;
  let warning: string | undefined;
  const read = (repeatsWarning: boolean) => {
    const previous = warning;
    warning = readClosedFiles(project, folders, files);
    isInvalid = false;
    if (warning !== undefined && (repeatsWarning || warning !== previous)) warn(warning);
  };
  return {
    project,
    library,
    files,
    invalidate: () => {
      isInvalid = true;
    },
    reread: () => read(true),
    current: (select) => {
      const known = isInvalid ? undefined : select();
      if (known?.every((program) => !isOutdated(project, program, files))) return known;
      read(false);
      return select();
    },
  };
}
