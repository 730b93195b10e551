import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import path from "node:path";
import { pathToFileURL } from "node:url";
import { add, addPeople, type Ledger, migrate, orThrow, verify } from "evenly";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { connect, getCode, now, tea } from "../../ledger/testing/server-ledgers.testing.ts";
import type { PostgresServer } from "../../scripts/servers/postgres.ts";
import { parseCodeBlocks } from "../packages/code-blocks.ts";

type Transaction = Record<"raw" | "execute", (sql: string) => Promise<unknown>>;
type Work = (query: (sql: string) => Promise<unknown>, ledger: Ledger) => Promise<unknown>;

/** Tests the recipes of evenly's manual with the ORMs in `packages`, a `node_modules` directory. */
export function describeJoinedOrms(server: Pick<PostgresServer, "url">, packages: string): void {
  describe("evenly in the manual's transaction", () => {
    const recipes = parseCodeBlocks(readFileSync("docs/evenly/library.md", "utf8"));
    let project: string;
    beforeAll(() => {
      // Inside the repository, the recipes can import evenly.
      mkdirSync("build", { recursive: true });
      project = mkdtempSync(path.resolve("build/ledger-orms-"));
      symlinkSync(packages, path.join(project, "node_modules"));
    });
    afterAll(() => rmSync(project, { recursive: true, force: true }));

    /** Loads a recipe, and gives it a pool of one connection, which every request therefore reuses. */
    async function loadRecipe(name: string, url: string) {
      const file = path.join(project, `${name}.ts`);
      writeFileSync(file, recipes.find(({ text }) => text.includes(`from "${name}`))?.text ?? "");
      const { withLedger } = await import(pathToFileURL(file).href);
      const load = createRequire(file);
      const pool =
        name === "knex"
          ? load("knex")({
              client: "pg",
              connection: { connectionString: url },
              pool: { min: 0, max: 1 },
            })
          : new (load("pg").Pool)({ connectionString: url, max: 1 });
      onTestFinished(() => (name === "knex" ? pool.destroy() : pool.end()));
      const query = async (tx: Transaction, sql: string) => {
        if (name === "kysely") return load("kysely").sql.raw(sql).execute(tx);
        return name === "knex" ? tx.raw(sql) : tx.execute(sql);
      };
      return (work: Work): Promise<unknown> =>
        withLedger(pool, (tx: Transaction, ledger: Ledger) =>
          work((sql) => query(tx, sql), ledger),
        );
    }

    test.for(["knex", "drizzle", "kysely"])(
      "of %s stores nothing of a request that fails during a write, and all of the next request",
      async (name) => {
        await (await connect(server.url())).query(`create database ${name}`);
        const url = server.url("postgres", name);
        orThrow(await migrate({ server: url }));
        const transact = await loadRecipe(name, url);
        await transact(async (query, ledger) => {
          await query("create table orders ()");
          orThrow(await addPeople(ledger, { group: "Flat", members: ["Ann", "Bea"] }, now()));
        });
        const order = "insert into orders default values";
        for (const queryCount of [0, 10, 16, 20]) {
          let added: Promise<string> | undefined;
          const failed = transact(async (query, ledger) => {
            added = add(ledger, tea, now()).then(getCode, String);
            for (let index = 0; index < queryCount; index += 1) await query(order);
            throw new Error("out of stock");
          });
          await Promise.all([
            expect(failed).rejects.toThrow("out of stock"),
            transact((query, ledger) => Promise.all([add(ledger, tea, now()), query(order)])),
          ]);
          expect(await added).toBe("ok");
        }
        const rate = Promise.withResolvers<void>();
        let late: Promise<string> | undefined;
        const failed = transact((_, ledger) => {
          late = rate.promise.then(() => add(ledger, tea, now())).then(getCode);
          throw new Error("out of stock");
        });
        await expect(failed).rejects.toThrow("out of stock");
        await transact(async () => {
          rate.resolve();
          expect(await late).toBe("closed");
        });
        expect((await (await connect(url)).query("table orders")).rowCount).toBe(4);
        expect(await transact((_, ledger) => verify(ledger))).toMatchObject({
          value: { findings: [], journals: 4 },
        });
      },
    );
  });
}
