import { afterAll, describe, expect, test } from "vitest";
import { findPgbouncer, startPooler } from "../../scripts/servers/pgbouncer.ts";
import { listInstallations, startServer } from "../../scripts/servers/postgres.ts";
import { includesNightly } from "../../tests/support/nightly.ts";
import { disconnectFault } from "../testing/fault.ts";
import { findLedgerViolations } from "../testing/final-checks.ts";
import { createTestLedgers } from "../testing/fresh-ledger.ts";
import { simulateGroup } from "../testing/simulate.ts";
import { concurrencyConformance } from "./concurrency.conformance.ts";
import type { Database, Session } from "./database.ts";
import { openPostgres } from "./postgres.ts";
import { withRetries } from "./retry.ts";

/** Tests a ledger behind PgBouncer in transaction mode, with its default settings. */

const program = findPgbouncer();
const [installation] = await listInstallations();

describe.skipIf(program === undefined || installation === undefined)(
  "behind PgBouncer",
  async () => {
    if (program === undefined || installation === undefined) return;
    const server = await startServer(installation);
    const pooler = await startPooler(program, server, { connections: 2 });
    afterAll(() => pooler.stop().then(server.stop));

    test("each query gets its own result, whichever pooled connection serves it", async () => {
      const ledgers = [await openPostgres(pooler.url()), await openPostgres(pooler.url())] as const;
      const selectLabel = (label: string) => async (session: Session) =>
        (await session.query(`select '${label} ' || $1::text as answer`, ["Ann"]))[0]?.["answer"];
      /** Runs both queries at once, so that each has its own connection. */
      const queryConcurrently = async (labels: readonly [string, string]) => {
        let arrived = 0;
        let release: (value?: unknown) => void = () => undefined;
        const bothArrived = new Promise((resolve) => {
          release = resolve;
        });
        const queryAndWait = (ledger: Database, label: string) =>
          ledger.transaction("owner", async (session) => {
            const result = await selectLabel(label)(session);
            arrived += 1;
            if (arrived === 2) release();
            await bothArrived;
            return result;
          });
        return Promise.all([
          queryAndWait(ledgers[0], labels[0]),
          queryAndWait(ledgers[1], labels[1]),
        ]);
      };
      for (const [one, two] of [
        ["balance of", "debts of"],
        ["debts of", "balance of"],
        ["balance of", "balance of"],
      ] as const) {
        expect(await queryConcurrently([one, two])).toEqual([`${one} Ann`, `${two} Ann`]);
      }
      for (const ledger of ledgers) {
        expect(await ledger.transaction("owner", selectLabel("balance of"))).toBe("balance of Ann");
      }
      await Promise.all(ledgers.map((ledger) => ledger.close()));
    });

    test("no event is lost or duplicated when connections drop during writes", async () => {
      const engine = await openPostgres(pooler.url());
      const ledger = await createTestLedgers(() => withRetries(engine), "pooled").fresh();
      const fault = disconnectFault();
      const seeds = includesNightly ? 10 : 2;
      for (let seed = 1; seed <= seeds; seed += 1) {
        const { violations } = await simulateGroup(ledger, `pooled ${seed}`, fault);
        expect(violations, `seed ${seed}`).toEqual([]);
      }
      expect(await findLedgerViolations(ledger)).toEqual([]);
      expect(fault.injectedCount?.()).toBeGreaterThan(seeds);
      await engine.close();
    });

    if (includesNightly) concurrencyConformance("a pooler", () => openPostgres(pooler.url()));
  },
);
