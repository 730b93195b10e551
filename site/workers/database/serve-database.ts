import type { EngineFiles } from "evenly/in-page.ts";
import type { DatabaseFiles, LoadedFiles } from "../../islands/database/files.ts";
import type { DatabaseProtocol, OpenCall, Stage } from "../../islands/database/messages.ts";
import { serve } from "../serve.ts";
import { loadFiles, readyToStart } from "./load-files.ts";

export type Serving<Opened, Call, Answer> = {
  /** Starts the database and reports its progress. */
  readonly open: (from: EngineFiles, onStage: (stage: Stage) => void) => Promise<Opened>;
  readonly answer: (opened: Opened, call: Call) => Promise<Answer>;
};

/** Runs a database in this worker. The `open` call loads and starts it, and later calls go to `answer`. */
export function serveDatabase<Opened, Call extends { readonly tag: string }, Answer>({
  open,
  answer,
}: Serving<Opened, Call, Answer>): void {
  let opened: { readonly database: Opened } | undefined;

  const start = async (
    from: DatabaseFiles | LoadedFiles,
    onStage: (stage: Stage) => void,
  ): Promise<LoadedFiles> => {
    const { files, ready } = isPublished(from)
      ? await loadFiles(from, (loaded) => onStage({ tag: "loading", ...loaded }))
      : { files: from, ready: await readyToStart(from) };
    opened = { database: await open(ready, onStage) };
    return files;
  };

  serve<DatabaseProtocol<Call, { readonly answer: Answer }>>(async (call, onStage) => {
    if (isOpening(call)) return start(call.from, onStage);
    if (opened === undefined) throw new Error("the database is not open yet");
    return answer(opened.database, call);
  });
}

function isOpening(call: OpenCall | { readonly tag: string }): call is OpenCall {
  return call.tag === "open";
}

function isPublished(from: DatabaseFiles | LoadedFiles): from is DatabaseFiles {
  return "address" in from.engine;
}
