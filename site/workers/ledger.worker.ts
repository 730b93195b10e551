import { databaseFiles } from "receipts:database-files";
import { loadFiles } from "./database/load-files.ts";
import { runLedgerCommand } from "./ledger-commands.ts";
import type { CommandProtocol } from "./messages.ts";
import { serve } from "./serve.ts";

// Runs commands of `evenly` in a browser's worker, on PGlite.

serve<CommandProtocol>((request, onStage) => {
  const load = async () => {
    onStage("loading");
    return (await loadFiles(databaseFiles, () => undefined)).ready;
  };
  return runLedgerCommand(request, load, onStage);
});
