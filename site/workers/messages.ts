import type { CommandRequest, Finished } from "@receipts/command-line/run-over-files.ts";

/** The protocol of a worker that runs commands. A stage is the name of the program's current phase. */
export type CommandProtocol = {
  readonly call: { readonly tag: "run" } & CommandRequest;
  readonly answers: { readonly run: Finished };
  readonly stage: string;
};
