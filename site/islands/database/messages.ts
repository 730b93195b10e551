import type { DatabaseFiles, LoadedFiles } from "./files.ts";

/**
 * The first call to a database worker. The response contains the loaded files, which can be used to start another
 * worker.
 */
export type OpenCall = { readonly tag: "open"; readonly from: DatabaseFiles | LoadedFiles };

/** The protocol of a database worker. The worker has one session, so it handles calls one at a time. */
export type DatabaseProtocol<Call extends { readonly tag: string }, Responses> = {
  readonly call: OpenCall | Call;
  readonly responses: Responses & { readonly open: LoadedFiles };
  readonly stage: DatabaseStage;
};

/** The stages of opening a database, in order. */
export type DatabaseStage =
  /** `received` and `total` count gzipped bytes. */
  | { readonly tag: "loading"; readonly received: number; readonly total: number }
  | { readonly tag: "starting" }
  | { readonly tag: "migrating" };
