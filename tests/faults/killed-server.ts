import type { Installation } from "@receipts/postgres/installations.ts";
import { openPostgres } from "../../ledger/store/postgres.ts";
import { withRetries } from "../../ledger/store/retry.ts";
import { withInjectedFailures } from "../../ledger/testing/fault.ts";
import { startServer } from "../../scripts/servers/postgres.ts";
import type { FaultEnvironment } from "./fault-environment.ts";

/** The maximum number of kills for each simulated expense group. The server must recover after each one. */
const KILLS_MAX = 3;

/**
 * Kills a server (SIGKILL) between two statements of one client while others are busy, and right after an
 * acknowledged COMMIT. Commits are durable, so each acknowledged one must survive recovery.
 */
export async function openKilledServerFault(installation: Installation): Promise<FaultEnvironment> {
  const server = await startServer(installation, {
    settings: { fsync: "on", full_page_writes: "on" },
  });
  const database = withRetries(await openPostgres(server.url()));
  return {
    database,
    createFault: () => {
      let injectedCount = 0;
      let restarted = Promise.resolve();
      const killAndRestart = async () => {
        if (injectedCount === KILLS_MAX) return;
        injectedCount += 1;
        // Restart serially, because two servers that start at once on one cluster conflict.
        restarted = restarted.then(server.kill).then(server.restart);
        await restarted;
      };
      return {
        inject: (ledger, random) => {
          const faultyLedger = withInjectedFailures(ledger, random, {
            duringTransaction: killAndRestart,
            afterCommit: killAndRestart,
          });
          return {
            ...faultyLedger,
            transaction: async (mode, work) => {
              await restarted;
              return faultyLedger.transaction(mode, work);
            },
          };
        },
        injectedCount: () => injectedCount,
        lift: () => restarted,
      };
    },
    close: async () => {
      await database.close();
      await server.stop();
    },
  };
}
