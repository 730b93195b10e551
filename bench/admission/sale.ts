import type pg from "pg";
import { openAdmitter } from "../../solver/postgres/index.ts";
import type { BenchmarkDefinition, Sample } from "../harness/definition.ts";
import { withDurableServer } from "./durable-server.ts";

const unitCount = 100;
const buyerCount = 1000;
const figureId = "admission/postgres-sale";

/** Counts the transactions of a sale that sells out, with the limit in the rules and with only a constraint. */
export const saleBenchmark: BenchmarkDefinition = {
  name: "postgres-sale",
  slow: true,
  roundsMax: 3,
  figures: [
    {
      id: figureId,
      title: {
        en: "transactions to sell 100 units to 1,000 simultaneous buyers, with a limit from the row",
        ja: "同時に来た 1,000 人に 100 個を売るトランザクション数（上限は行の値）",
      },
      unit: "transactions",
      better: "less",
      reference: {
        en: "the same admitter with only a CHECK constraint",
        ja: "CHECK 制約だけを使う同じ admitter",
      },
      target: { of: "value", limit: 5 },
    },
  ],
  measure: (rounds) =>
    withDurableServer(async (pool, url) => {
      const samples: Sample[] = [];
      for (let round = 0; round < rounds; round += 1) {
        const reference = await countTransactions(pool, url, { "not negative": { atLeast: 0 } });
        const value = await countTransactions(pool, url, { stock: { atMost: { sql: "stock" } } });
        samples.push({ value, reference });
      }
      return { figures: { [figureId]: samples } };
    }),
};

// Autovacuum is off because its `analyze` takes a transaction id.
const schemaSql = `
drop table if exists items, yichus_applied_items_sold;
create table items (sku text primary key, sold int not null, stock int not null, check (sold <= stock))
  with (autovacuum_enabled = off);
insert into items values ('ticket', 0, ${unitCount})`;

/** Runs the sale, and returns how many transactions locked or wrote a row, whether or not they committed. */
async function countTransactions(pool: pg.Pool, database: string, limits: object): Promise<number> {
  await pool.query(schemaSql);
  const rules = { operations: { buy: { adds: ["sku"] } }, limits };
  const { submit, close } = await openAdmitter({
    sources: [{ path: "rules.json", text: JSON.stringify(rules) }],
    database,
    table: "items",
    keyColumn: "sku",
    balanceColumn: "sold",
    onNotice: () => undefined,
  });
  const readState = async (): Promise<{ readonly id: string; readonly sold: number }> =>
    (await pool.query("select pg_current_xact_id()::text as id, sold from items")).rows[0];
  const before = await readState();
  const outcomes = await Promise.allSettled(
    Array.from({ length: buyerCount }, (_, index) =>
      submit({ id: `buyer${index}`, operation: "buy", input: { sku: "ticket" } }),
    ),
  );
  await close();
  const after = await readState();
  const admitted = outcomes.filter(
    (outcome) => outcome.status === "fulfilled" && outcome.value.verdict === "admitted",
  );
  if (admitted.length !== unitCount || after.sold !== unitCount)
    throw new Error(`${admitted.length} buyers were admitted, and ${after.sold} units were sold`);
  return Number(after.id) - Number(before.id) - 1;
}
