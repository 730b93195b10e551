import { seededBits } from "../../ledger/journal/uuidv7.ts";
import { openPostgres } from "../../ledger/store/postgres.ts";
import { withRetries } from "../../ledger/store/retry.ts";
import { withInjectedFailures } from "../../ledger/testing/fault.ts";
import { inSchema } from "../../ledger/testing/fresh-ledger.ts";
import { generateHistory } from "../../ledger/testing/random-history.ts";
import { runSimulatedClients } from "../../ledger/testing/simulated-clients.ts";

// Runs the clients of one generated group in a separate process, which kills itself at a random point:
//
//   node client.ts URL SCHEMA SEED ROUND dies|lives
//
// If it survives, it writes its report to stdout as JSON.

const [url = "", schema = "", seed = "", round = "", mode = ""] = process.argv.slice(2);
const engine = withRetries(await openPostgres(url));
const killSelf = async () => {
  process.kill(process.pid, "SIGKILL");
};
const { facts } = generateHistory(seededBits(seed));
const report = await runSimulatedClients(inSchema(engine, schema), {
  facts,
  random: seededBits(`${seed}, client ${round}`),
  clock: { at: Date.parse("2026-10-03T10:00:00.000Z") },
  fault: {
    inject: (ledger, random) =>
      mode === "dies"
        ? withInjectedFailures(ledger, random, { within: killSelf, after: killSelf })
        : ledger,
    lift: async () => undefined,
  },
});
await engine.close();
process.stdout.write(JSON.stringify(report));
