import path from "node:path";
import type { FileReader } from "@receipts/command-line/context.ts";
import type { InitializeParams } from "vscode-languageserver";
import type { Source } from "../bosatsu/tree/source.ts";
import { isOutdated, readClosedFiles } from "./closed-files.ts";
import { createLibraryCopies, type LibraryCopies } from "./library-files.ts";
import { uriToPath } from "./positions.ts";
import { createProject, type EditorProject } from "./project.ts";

/** The state of one editor session. */
export type EditorWorkspace = {
  readonly project: EditorProject;
  readonly library: LibraryCopies;
  readonly files: FileReader;
  /** Records that any file may have changed, so that the next `getFreshPrograms` rereads them all. */
  readonly invalidate: () => void;
  /** Rereads all closed files now, and warns if a limit caused some to be skipped. */
  readonly reloadClosedFiles: () => void;
  /** Returns the programs that `select` picks, with the current disk contents of their closed files. */
  readonly getFreshPrograms: (select: () => Programs) => Programs;
};

type Programs = readonly (readonly Source[])[];

export function createWorkspace(
  { workspaceFolders, rootUri }: InitializeParams,
  files: FileReader,
  warn: (message: string) => void,
): EditorWorkspace {
  const uris = workspaceFolders?.map(({ uri }) => uri) ?? (rootUri ? [rootUri] : []);
  // Joining with "." drops a trailing slash.
  const folders = uris.flatMap((uri) => uriToPath(uri) ?? []).map((it) => path.posix.join(it, "."));
  const library = createLibraryCopies();
  const project = createProject(library.contains);
  let isStale = true;
  let warning: string | undefined;
  const reload = (shouldRepeatWarning: boolean) => {
    const previous = warning;
    warning = readClosedFiles(project, folders, files);
    isStale = false;
    if (warning !== undefined && (shouldRepeatWarning || warning !== previous)) warn(warning);
  };
  return {
    project,
    library,
    files,
    invalidate: () => {
      isStale = true;
    },
    reloadClosedFiles: () => reload(true),
    getFreshPrograms: (select) => {
      const cached = isStale ? undefined : select();
      if (cached?.every((program) => !isOutdated(project, program, files))) return cached;
      reload(false);
      return select();
    },
  };
}
