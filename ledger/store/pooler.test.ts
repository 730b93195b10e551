import { afterAll, describe, expect, test } from "vitest";
import { findPgbouncer, startPooler } from "../../scripts/servers/pgbouncer.ts";
import { listInstallations, startServer } from "../../scripts/servers/postgres.ts";
import { disconnecting } from "../testing/fault.ts";
import { ledgersOn } from "../testing/fresh-ledger.ts";
import { wrongWithLedger } from "../testing/judge.ts";
import { simulateGroup } from "../testing/simulate.ts";
import { concurrencyConformance } from "./concurrency.conformance.ts";
import type { Database, Session } from "./database.ts";
import { openPostgres } from "./postgres.ts";
import { retrying } from "./retry.ts";

/** A ledger behind PgBouncer in transaction mode, with the settings that it has when none are given. */

const program = findPgbouncer();
const [installation] = await listInstallations();

describe.skipIf(program === undefined || installation === undefined)(
  "behind PgBouncer",
  async () => {
    if (program === undefined || installation === undefined) return;
    const server = await startServer(installation);
    const pooler = await startPooler(program, server, { connections: 2 });
    afterAll(() => pooler.stop().then(server.stop));

    test("who asks twice gets the answer to the question, on whichever connection", async () => {
      const ledgers = [await openPostgres(pooler.url()), await openPostgres(pooler.url())] as const;
      const ask = (question: string) => async (session: Session) =>
        (await session.query(`select '${question} ' || $1::text as answer`, ["Ann"]))[0]?.[
          "answer"
        ];
      /** Both at once, so that each has a connection of its own. */
      const together = async (questions: readonly [string, string]) => {
        let arrived = 0;
        let open: (value?: unknown) => void = () => undefined;
        const both = new Promise((resolve) => {
          open = resolve;
        });
        const one = (ledger: Database, question: string) =>
          ledger.transaction("owner", async (session) => {
            const answer = await ask(question)(session);
            arrived += 1;
            if (arrived === 2) open();
            await both;
            return answer;
          });
        return Promise.all([one(ledgers[0], questions[0]), one(ledgers[1], questions[1])]);
      };
      for (const [one, two] of [
        ["balance of", "debts of"],
        ["debts of", "balance of"],
        ["balance of", "balance of"],
      ] as const) {
        expect(await together([one, two])).toEqual([`${one} Ann`, `${two} Ann`]);
      }
      for (const ledger of ledgers) {
        expect(await ledger.transaction("owner", ask("balance of"))).toBe("balance of Ann");
      }
      await Promise.all(ledgers.map((ledger) => ledger.close()));
    });

    test("connections end while people work: nothing is lost or counted twice", async () => {
      const engine = await openPostgres(pooler.url());
      const ledger = await ledgersOn(() => retrying(engine), "pooled").fresh();
      const fault = disconnecting();
      for (let seed = 1; seed <= 10; seed += 1) {
        const { wrong } = await simulateGroup(ledger, `pooled ${seed}`, fault);
        expect(wrong, `seed ${seed}`).toEqual([]);
      }
      expect(await wrongWithLedger(ledger)).toEqual([]);
      expect(fault.struck?.()).toBeGreaterThan(10);
      await engine.close();
    });

    concurrencyConformance("a pooler", () => openPostgres(pooler.url()));
  },
);
