import type { DatabaseFiles, LoadedFiles } from "./files.ts";

/** The first call to a worker. It returns the loaded files, from which another worker can start. */
export type OpenCall = { readonly tag: "open"; readonly from: DatabaseFiles | LoadedFiles };

/** The protocol of a database worker. It has one session, so it answers calls in turn. */
export type DatabaseProtocol<Call extends { readonly tag: string }, Answers> = {
  readonly call: OpenCall | Call;
  readonly answers: Answers & { readonly open: LoadedFiles };
  readonly stage: Stage;
};

/** The stages of opening a database, in order. */
export type Stage =
  /** Counted in gzipped bytes. */
  | { readonly tag: "loading"; readonly received: number; readonly total: number }
  | { readonly tag: "starting" }
  | { readonly tag: "migrating" };
