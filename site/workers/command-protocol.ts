import type { CommandRequest, CommandResult } from "@receipts/command-line/run-in-memory.ts";

/** The protocol of a worker that runs commands. A stage is the name of the program's current phase. */
export type CommandProtocol = {
  readonly call: { readonly tag: "run" } & CommandRequest;
  readonly responses: { readonly run: CommandResult };
  readonly stage: string;
};
