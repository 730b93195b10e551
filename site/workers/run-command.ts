import {
  type CommandRequest,
  type CommandResult,
  runInMemory,
} from "@receipts/command-line/run-in-memory.ts";
import { yichus } from "yichus/command-line.ts";

/** Runs one command of the solver's CLI, `yichus`, on the files in the request, as a shell would. */
export function runCommand(
  request: CommandRequest,
  onStage: (name: string) => void,
): Promise<CommandResult> {
  return runInMemory(yichus, request, { progress: onStage });
}
