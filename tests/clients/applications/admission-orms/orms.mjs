import { drizzle } from "drizzle-orm/node-postgres";
import knex from "knex";
import { Kysely, PostgresDialect } from "kysely";
import pg from "pg";
import { orders } from "./schema.ts";

// Gives every ORM the same two methods: `insert(id)`, and `transaction(work, isolationLevel)`, which can be nested.

const wrapDrizzle = (db) => ({
  insert: (id) => db.insert(orders).values({ id }),
  transaction: (work, isolationLevel) =>
    db.transaction((tx) => work(wrapDrizzle(tx)), isolationLevel && { isolationLevel }),
});

const wrapKnex = (db, connection) => ({
  insert: (id) => (connection ? db("orders").connection(connection) : db("orders")).insert({ id }),
  transaction: (work, isolationLevel) =>
    db.transaction((tx) => work(wrapKnex(tx)), { isolationLevel, connection }),
});

const wrapKysely = (db) => ({
  insert: (id) => db.insertInto("orders").values({ id }).execute(),
  transaction: async (work, level) => {
    if (db.isTransaction) {
      const nested = await db.savepoint("nested").execute();
      return work(wrapKysely(nested)).catch(async (error) => {
        await nested.rollbackToSavepoint("nested").execute();
        throw error;
      });
    }
    const builder = db.startTransaction();
    const tx = await (level ? builder.setIsolationLevel(level) : builder).execute();
    try {
      await work(wrapKysely(tx));
    } catch (error) {
      await tx.rollback().execute();
      throw error;
    }
    return tx.commit().execute();
  },
});

const sharedKnex = knex({ client: "pg" });

const openKysely = (pool) => wrapKysely(new Kysely({ dialect: new PostgresDialect({ pool }) }));

export const orms = {
  Drizzle: (client) => wrapDrizzle(drizzle({ client: new pg.Pool(client) })),
  Knex: (client) => wrapKnex(knex({ client: "pg", connectionPool: new pg.Pool(client) })),
  Kysely: (client) => openKysely(new pg.Pool(client)),
  "Drizzle without a pool": (client) => wrapDrizzle(drizzle({ client })),
  "Knex without a pool": (client) => wrapKnex(sharedKnex, client),
  "Kysely without a pool": (client) =>
    openKysely({ connect: async () => ({ ...client, release() {} }), end: async () => {} }),
};
