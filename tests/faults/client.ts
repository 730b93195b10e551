import { seededBits } from "../../ledger/journal/uuidv7.ts";
import { openPostgres } from "../../ledger/store/postgres.ts";
import { withRetries } from "../../ledger/store/retry.ts";
import { withInjectedFailures } from "../../ledger/testing/fault.ts";
import { inSchema } from "../../ledger/testing/fresh-ledger.ts";
import { generateHistory } from "../../ledger/testing/random-history.ts";
import { runSimulatedClients } from "../../ledger/testing/simulated-clients.ts";

// Runs the simulated clients of one randomly generated expense group in a separate process. In the mode `dies`, the
// process kills itself at a random point:
//
//   node client.ts URL SCHEMA SEED ROUND dies|lives
//
// If the process survives, it writes its report to stdout as JSON.

const [url = "", schema = "", seed = "", round = "", mode = ""] = process.argv.slice(2);
const database = withRetries(await openPostgres(url));
const killSelf = async () => {
  process.kill(process.pid, "SIGKILL");
};
const { groupEvents } = generateHistory(seededBits(seed));
const report = await runSimulatedClients(inSchema(database, schema), {
  groupEvents,
  random: seededBits(`${seed}, client ${round}`),
  clock: { nowMs: Date.parse("2026-10-03T10:00:00.000Z") },
  fault: {
    inject: (ledger, random) =>
      mode === "dies"
        ? withInjectedFailures(ledger, random, {
            duringTransaction: killSelf,
            afterCommit: killSelf,
          })
        : ledger,
    lift: async () => undefined,
  },
});
await database.close();
process.stdout.write(JSON.stringify(report));
