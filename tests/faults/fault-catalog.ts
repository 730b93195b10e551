import type { Installation } from "@receipts/postgres/installations.ts";
import { openPglite } from "../../ledger/store/pglite.ts";
import { openPostgres } from "../../ledger/store/postgres.ts";
import { withRetries } from "../../ledger/store/retry.ts";
import type { Fault } from "../../ledger/testing/fault.ts";
import { crashFault, disconnectFault } from "../../ledger/testing/fault.ts";
import { startServer } from "../../scripts/servers/postgres.ts";
import { openConnectionFault } from "./cut-connection.ts";
import type { FaultEnvironment } from "./fault-environment.ts";
import { openFullDiskFault } from "./full-disk.ts";
import { openKilledClientFault } from "./killed-client.ts";
import { openKilledServerFault } from "./killed-server.ts";

/** Creates an ordinary server for faults that do not affect the server itself, such as clock jumps and redelivery. */
const withOrdinaryServer =
  (createFault: () => Fault) =>
  async (installation: Installation): Promise<FaultEnvironment> => {
    const server = await startServer(installation);
    const database = withRetries(await openPostgres(server.url()));
    return {
      database,
      createFault,
      close: async () => {
        await database.close();
        await server.stop();
      },
    };
  };

const openInMemory = async (): Promise<FaultEnvironment> => {
  const database = await openPglite();
  return { database, createFault: crashFault, close: () => database.close() };
};

const MINUTE = 60_000;
const CLOCK_JUMPS = [-400 * 24 * 60 * MINUTE, -3 * MINUTE, -1, 2 * MINUTE, 400 * 24 * 60 * MINUTE];

/** Makes every client's clock jump forward or back, by anything from a millisecond to a year. */
function createClockFault(): Fault {
  let injectedCount = 0;
  return {
    inject: (ledger) => ledger,
    clockStepMs: (random) => {
      injectedCount += 1;
      return CLOCK_JUMPS[Number(random(16)) % CLOCK_JUMPS.length] ?? 0;
    },
    injectedCount: () => injectedCount,
    lift: async () => undefined,
  };
}

/** Makes many relays deliver the same events, in any order. */
const createRedeliveryFault = (): Fault => ({
  inject: (ledger) => ledger,
  deliveryWorkers: 8,
  lift: async () => undefined,
});

/** Maps each fault's command-line name to a short description and a function that sets up its environment. */
export const FAULTS = {
  stop: {
    description: "the client stops between two statements",
    open: withOrdinaryServer(crashFault),
  },
  memory: { description: "the same on PGlite, where a seed is the whole run", open: openInMemory },
  disconnect: {
    description: "the server ends a connection",
    open: withOrdinaryServer(disconnectFault),
  },
  line: { description: "the line breaks, the answer is lost", open: openConnectionFault },
  client: { description: "kill -9 of the client", open: openKilledClientFault },
  server: { description: "kill -9 of the server", open: openKilledServerFault },
  disk: { description: "the disk is full", open: openFullDiskFault },
  clock: { description: "the clock jumps", open: withOrdinaryServer(createClockFault) },
  post: {
    description: "events come twice and in any order",
    open: withOrdinaryServer(createRedeliveryFault),
  },
} as const satisfies Readonly<
  Record<
    string,
    {
      readonly description: string;
      readonly open: (installation: Installation) => Promise<FaultEnvironment>;
    }
  >
>;

export type FaultName = keyof typeof FAULTS;
