import type {
  BenchmarkDefinition,
  FigurePlan,
  Measurements,
  Sample,
} from "../harness/definition.ts";
import { withDurableServer } from "./durable-server.ts";
import { measureRoundTrip, withNetwork } from "./network.ts";
import {
  deltaSql,
  historySettings,
  type Settings,
  tablePrefixes,
  withTables,
} from "./postgres-setup.ts";
import {
  compareThroughput,
  type Load,
  listPlans,
  planThroughput,
  type Traffic,
} from "./postgres-throughput.ts";
import { accountCount, createTransferGenerator, repeatRounds } from "./postgres-trial.ts";

/** Returns the source of a transfer, given a random account and the number of transfers so far. */
type ChooseSource = (account: string, count: number) => string;

type Workloads = Readonly<Record<string, ChooseSource>>;

/** Each account has a twin whose name starts with this, and whose balance is zero. */
const emptyPrefix = "empty-";

const workloads = {
  "funds-paying": () => "payer",
  "funds-sold-out": () => `${emptyPrefix}a0`,
  "funds-lacking-2": (account, count) => (count % 50 === 0 ? emptyPrefix + account : account),
  "funds-lacking-20": (account, count) => (count % 5 === 0 ? emptyPrefix + account : account),
} satisfies Workloads;

const networkWorkloads: Workloads = {
  "network-paying": workloads["funds-paying"],
  "network-sold-out": workloads["funds-sold-out"],
  "network-lacking-20": workloads["funds-lacking-20"],
};

const accountsSql = tablePrefixes
  .map(
    (prefix) => `insert into ${prefix}accounts values ('payer', 1000000000000);
insert into ${prefix}accounts select '${emptyPrefix}a' || g, 0 from generate_series(0, ${accountCount - 1}) as g;
analyze ${prefix}accounts;`,
  )
  .join("\n");

/** A transfer that does not fit takes no lock and writes nothing. The balance is tested again under the lock. */
const statementSql = `
with locked as materialized (
  select account, balance from plain_accounts
  where account in ($1, $2) and (select balance from plain_accounts where account = $1) >= $3::bigint
  order by account for no key update),
recorded as (insert into plain_applied select $4 from locked where account = $1 and balance >= $3 returning id),
changed as (
  update plain_accounts a set balance = balance + ${deltaSql}
  from recorded where account in ($1, $2) returning account, balance)
insert into plain_history (operation_id, account, amount, balance) select $4, account, ${deltaSql}, balance from changed a`;

/** Measures transfers from a hot account, and transfers that a plain limit refuses. Throughput counts every answer. */
export const fundsBenchmark: BenchmarkDefinition = {
  name: "postgres-funds",
  slow: true,
  figures: listPlans(Object.keys(workloads).flatMap(listLoads)),
  measure: (rounds) => measureWorkloads(workloads, historySettings, rounds),
};

const roundTrip: FigurePlan = {
  id: "admission/network-round-trip",
  unit: "ms",
  better: "less",
  target: null,
};

/** Measures three of those workloads across a simulated network, and that network's round-trip time beside a Unix socket's. */
export const networkBenchmark: BenchmarkDefinition = {
  name: "postgres-network",
  slow: true,
  roundsMax: 5,
  figures: [roundTrip, ...listPlans(Object.keys(networkWorkloads).flatMap(listLoads))],
  async measure(rounds) {
    const roundTrips = await compareRoundTrips(rounds);
    const settings = { ...historySettings, hasNetwork: true };
    const { figures, connections } = await measureWorkloads(networkWorkloads, settings, rounds);
    return { figures: { [roundTrip.id]: roundTrips, ...figures }, connections };
  },
};

async function measureWorkloads(
  selected: Workloads,
  settings: Settings,
  rounds: number,
): Promise<Required<Pick<Measurements, "figures" | "connections">>> {
  const [figures, connections] = [{}, {}];
  for (const [name, chooseSource] of Object.entries(selected)) {
    const measured = await withTables(settings, async (clients) => {
      await clients.pool.query(accountsSql);
      const loads = listLoads(name);
      return compareThroughput(clients, createTraffic(chooseSource), { loads, rounds });
    });
    Object.assign(figures, measured.figures);
    Object.assign(connections, measured.connections);
  }
  return { figures, connections };
}

function compareRoundTrips(rounds: number): Promise<readonly Sample[]> {
  return withDurableServer((_pools, socketUrl) =>
    withNetwork(socketUrl, (networkUrl) =>
      repeatRounds(rounds, async () => ({
        value: await measureRoundTrip(networkUrl),
        reference: await measureRoundTrip(socketUrl),
      })),
    ),
  );
}

function listLoads(name: string): readonly Load[] {
  return [16, 100].map((inFlight) => ({
    inFlight,
    statement: planThroughput(name, inFlight),
    loop: planThroughput(`loop-${name}`, inFlight),
  }));
}

function createTraffic(chooseSource: ChooseSource): Traffic {
  const nextUniformTransfer = createTransferGenerator(0);
  let count = 0;
  return {
    nextTransfer() {
      const transfer = nextUniformTransfer();
      count += 1;
      transfer.input.source = chooseSource(transfer.input.source, count);
      return transfer;
    },
    fits: ({ input }) => !input.source.startsWith(emptyPrefix),
    statementSql,
  };
}
