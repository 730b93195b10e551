import type { EngineFiles } from "evenly/in-page.ts";
import type { DatabaseFiles, LoadedFiles } from "../../islands/database/files.ts";
import type { DatabaseProtocol, DatabaseStage, OpenCall } from "../../islands/database/messages.ts";
import { serveCalls } from "../serve.ts";
import { compileEngineFiles, loadDatabaseFiles } from "./load-files.ts";

export type DatabaseHandlers<Database, Call, Result> = {
  /** Starts the database and reports its progress. */
  readonly open: (from: EngineFiles, onStage: (stage: DatabaseStage) => void) => Promise<Database>;
  readonly handleCall: (opened: Database, call: Call) => Promise<Result>;
};

/** Runs a database in this worker. The `open` call loads and starts it, and later calls go to `handleCall`. */
export function serveDatabase<Database, Call extends { readonly tag: string }, Result>({
  open,
  handleCall,
}: DatabaseHandlers<Database, Call, Result>): void {
  let opened: { readonly database: Database } | undefined;

  const start = async (
    from: DatabaseFiles | LoadedFiles,
    onStage: (stage: DatabaseStage) => void,
  ): Promise<LoadedFiles> => {
    const { files, engineFiles } = isPublished(from)
      ? await loadDatabaseFiles(from, (loaded) => onStage({ tag: "loading", ...loaded }))
      : { files: from, engineFiles: await compileEngineFiles(from) };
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

function isPublished(from: DatabaseFiles | LoadedFiles): from is DatabaseFiles {
  return "address" in from.engine;
}
