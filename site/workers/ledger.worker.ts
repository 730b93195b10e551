import { databaseFiles } from "receipts:database-files";
import type { CommandProtocol } from "./command-protocol.ts";
import { loadDatabaseFiles } from "./database/load-files.ts";
import { runLedgerCommand } from "./ledger-commands.ts";
import { serveCalls } from "./serve.ts";

// Runs commands of the ledger's CLI, `evenly`, in a browser worker, on PGlite.

serveCalls<CommandProtocol>((request, onStage) => {
  const load = async () => {
    onStage("loading");
    return (await loadDatabaseFiles(databaseFiles, () => undefined)).engineFiles;
  };
  return runLedgerCommand(request, load, onStage);
});
