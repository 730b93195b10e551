import { spawn } from "node:child_process";
import type { Installation } from "@receipts/postgres/installations.ts";
import { openPostgres } from "../../ledger/store/postgres.ts";
import { withRetries } from "../../ledger/store/retry.ts";
import { getText } from "../../ledger/store/row.ts";
import type { ClientFailureCounts } from "../../ledger/testing/simulated-clients.ts";
import { startServer } from "../../scripts/servers/postgres.ts";
import { includesNightly } from "../support/nightly.ts";
import type { FaultEnvironment } from "./fault-environment.ts";

/**
 * The maximum number of clients that are killed. The next client is allowed to finish. Each killed client makes a
 * little progress.
 */
const KILLS_MAX = includesNightly ? 5 : 2;

/**
 * Runs clients in their own processes and kills each (SIGKILL) between two statements, or right after a COMMIT, before
 * it can record what it did. The next client starts over.
 */
export async function openKilledClientFault(installation: Installation): Promise<FaultEnvironment> {
  const server = await startServer(installation);
  const database = withRetries(await openPostgres(server.url()));
  let injectedCount = 0;
  return {
    database,
    createFault: () => {
      injectedCount = 0;
      return {
        inject: (ledger) => ledger,
        injectedCount: () => injectedCount,
        lift: async () => undefined,
      };
    },
    createWorkload: (seed) => async (ledger) => {
      const schema = await ledger.transaction("owner", async (session) => {
        const [row] = await session.query("select current_schema()::text as schema");
        return row === undefined ? "" : getText(row, "schema");
      });
      for (let round = 0; ; round += 1) {
        const mode = round === KILLS_MAX ? "lives" : "dies";
        const report = await runClient(server.url(), schema, seed, `${round}`, mode);
        if (report !== undefined) return { ...report, failed: report.failed + injectedCount };
        injectedCount += 1;
      }
    },
    close: async () => {
      await database.close();
      await server.stop();
    },
  };
}

/** Runs a client and returns its report, or undefined when it was killed. */
function runClient(...args: readonly string[]): Promise<ClientFailureCounts | undefined> {
  const program = new URL("client.ts", import.meta.url).pathname;
  const child = spawn(process.execPath, [program, ...args], {
    stdio: ["ignore", "pipe", "inherit"],
  });
  let stdout = "";
  child.stdout.on("data", (bytes: Buffer) => {
    stdout += bytes.toString("utf8");
  });
  return new Promise((resolve, reject) => {
    child.on("error", reject);
    child.on("close", (status, signal) => {
      if (signal === "SIGKILL") resolve(undefined);
      else if (status === 0) resolve(JSON.parse(stdout));
      else reject(new Error(`the client ended with ${status ?? signal}`));
    });
  });
}
