import type { EngineFiles } from "evenly/in-page.ts";
import type { DatabaseFiles, LoadedFiles } from "../../islands/database/files.ts";
import type { DatabaseProtocol, DatabaseStage, OpenCall } from "../../islands/database/messages.ts";
import { serveCalls } from "../serve.ts";
import { compileEngineFiles, loadDatabaseFiles } from "./load-files.ts";

export type DatabaseHandlers<Database, Call, Result> = {
  /** Starts the database and reports its progress. */
  readonly open: (
    engineFiles: EngineFiles,
    onStage: (stage: DatabaseStage) => void,
  ) => Promise<Database>;
  readonly handleCall: (database: Database, call: Call) => Promise<Result>;
};

/** Runs a database in this worker. The `open` call loads and starts it, and later calls go to `handleCall`. */
export function serveDatabase<Database, Call extends { readonly tag: string }, Result>({
  open,
  handleCall,
}: DatabaseHandlers<Database, Call, Result>): void {
  let opened: { readonly database: Database } | undefined;

  const start = async (
    sourceFiles: DatabaseFiles | LoadedFiles,
    onStage: (stage: DatabaseStage) => void,
  ): Promise<LoadedFiles> => {
    const { files, engineFiles } = needsDownload(sourceFiles)
      ? await loadDatabaseFiles(sourceFiles, (loaded) => onStage({ tag: "loading", ...loaded }))
      : { files: sourceFiles, engineFiles: await compileEngineFiles(sourceFiles) };
    opened = { database: await open(engineFiles, onStage) };
    return files;
  };

  serveCalls<DatabaseProtocol<Call, { readonly handleCall: Result }>>(async (call, onStage) => {
    if (isOpenCall(call)) return start(call.from, onStage);
    if (opened === undefined) throw new Error("the database is not open yet");
    return handleCall(opened.database, call);
  });
}

function isOpenCall(call: OpenCall | { readonly tag: string }): call is OpenCall {
  return call.tag === "open";
}

function needsDownload(sourceFiles: DatabaseFiles | LoadedFiles): sourceFiles is DatabaseFiles {
  return "address" in sourceFiles.engine;
}
