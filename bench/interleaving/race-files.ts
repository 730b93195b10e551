import { readFileSync } from "node:fs";
import { findInstallations } from "@receipts/postgres/installations.ts";
import { startServer } from "../../solver/race/database/start-server.ts";
import { parseRaceFile } from "../../solver/race/front-ends/files/parse-file.ts";
import { raceFile } from "../../solver/race/front-ends/files/race-transactions.ts";
import {
  type BenchmarkDefinition,
  type Measurements,
  MissingRequirementError,
  pairSamples,
} from "../harness/definition.ts";
import { timeAlternatingWallClock } from "../harness/timing.ts";

const demoDirectory = new URL("../../content/demos/race/", import.meta.url);
const readDemo = (name: string) => readFileSync(new URL(`${name}.sql`, demoDirectory), "utf8");

const exhaustiveTitle = { en: "running every interleaving", ja: "すべての順序を実行" };

/** Returns the text of a race file in which each buyer runs a transaction that tries to buy the last ticket. */
const createTicketRace = (buyers: readonly string[]) => `
-- setup
create table products (id int primary key, stock int not null);
create table orders (buyer text not null);
insert into products values (1, 1);
${buyers
  .map(
    (name) => `-- transaction ${name}
begin;
select stock from products where id = 1;
update products set stock = /*stock*/1 - 1 where id = 1 and /*stock*/1 > 0;
insert into orders select '${name}' where /*stock*/1 > 0;
commit;`,
  )
  .join("\n")}
-- rule: one ticket is sold once
select count(*) <= 1 from orders;`;

/**
 * Measures how long it takes to check every interleaving of concurrent transactions at READ COMMITTED, on a server
 * that is already running. Each figure's `reference` is its baseline.
 */
export const raceFileBenchmark: BenchmarkDefinition = {
  name: "racing",
  slow: true,
  roundsMax: 5,
  figures: [
    {
      id: "interleaving/race-outbox",
      title: {
        en: "`yichus race`: three transactions, 420 interleavings, on a running server",
        ja: "`yichus race`：トランザクション3つ、420 通りの順序（サーバーは起動済み）",
      },
      unit: "ms",
      better: "less",
      reference: exhaustiveTitle,
      target: { of: "value", limit: 2000 },
    },
    {
      id: "interleaving/race-three",
      title: {
        en: "`yichus race`: three transactions of 5 statements, on a running server",
        ja: "`yichus race`：5 文のトランザクション3つ（サーバーは起動済み）",
      },
      unit: "ms",
      better: "less",
      reference: { en: "two such transactions", ja: "同じトランザクション2つ" },
      target: { of: "value", limit: 4000 },
    },
  ],
  async measure(rounds): Promise<Measurements> {
    if (findInstallations().length === 0) throw new MissingRequirementError("no-server");
    const server = await startServer();
    const createRaceTask = (text: string, runsEveryInterleaving: boolean) => async () => {
      const parsed = parseRaceFile(text);
      if (!parsed.ok) throw new Error("the benchmark's race can't be read");
      await raceFile(server.directory, parsed.value.file, {
        source: { path: "race.sql", sha256: "0".repeat(64) },
        levels: ["read committed"],
        runsMax: 2000,
        isExhaustive: runsEveryInterleaving,
      });
    };
    const [ticketSql, outboxSql] = [readDemo("last-ticket"), readDemo("outbox")];
    try {
      const times = await timeAlternatingWallClock(
        [
          createRaceTask(ticketSql, false),
          createRaceTask(outboxSql, false),
          createRaceTask(outboxSql, true),
          createRaceTask(createTicketRace(["ana", "ben", "clara"]), false),
        ],
        rounds,
      );
      return {
        figures: {
          "interleaving/race-outbox": pairSamples(times[1], times[2]),
          "interleaving/race-three": pairSamples(times[3], times[0]),
        },
      };
    } finally {
      await server.stop();
    }
  },
};
