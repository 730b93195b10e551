import { listInstallations, startServer } from "../../scripts/servers/postgres.ts";
import { openPostgres } from "../store/postgres.ts";
import { createTestLedgers, type TestLedgers } from "./fresh-ledger.ts";
import { reuseLedgers } from "./reused-ledgers.testing.ts";

// The test files of one process share a server, which is twice as fast as PGlite and stops when the process ends.

const [installation] = await listInstallations();
if (installation === undefined) throw new Error("this machine has no PostgreSQL");
const server = await startServer(installation);
const engine = await openPostgres(server.url());
const ledgers = createTestLedgers(() => engine, "shared");

/** Returns a source of empty ledgers on the shared server. Registers hooks in the current suite. */
export function useSharedLedgers(): TestLedgers {
  return reuseLedgers(ledgers);
}
