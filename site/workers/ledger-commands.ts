import {
  type CommandRequest,
  type CommandResult,
  runInMemory,
} from "@receipts/command-line/run-in-memory.ts";
import { evenly } from "evenly/command-line.ts";
import { createBrowserServices, type EngineFiles } from "evenly/in-page.ts";

/** Runs one command of the ledger's CLI, `evenly`, on the files in the request, as a shell would. */
export function runLedgerCommand(
  request: CommandRequest,
  load: () => Promise<EngineFiles | undefined>,
  onStage: (name: string) => void,
): Promise<CommandResult> {
  const progress = (text: string) => {
    if (text !== "") onStage(text);
  };
  return runInMemory(evenly, request, { ...createBrowserServices(load), progress });
}
