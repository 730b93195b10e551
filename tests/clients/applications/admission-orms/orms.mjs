import { PrismaPg } from "@prisma/adapter-pg";
import { drizzle } from "drizzle-orm/node-postgres";
import knex from "knex";
import { Kysely, PostgresDialect } from "kysely";
import pg from "pg";
import { DataSource } from "typeorm";
import { Order } from "./entities.ts";
import { PrismaClient } from "./generated/client.ts";
import { orders } from "./schema.ts";

// Gives every ORM the same two methods: `insert(id)`, and `transaction(work, isolationLevel)`, which can be nested.

const prismaLevels = { "read committed": "ReadCommitted", serializable: "Serializable" };

const wrapPrisma = (db) => ({
  insert: (id) => db.order.create({ data: { id } }),
  transaction: (work, level) =>
    db.$transaction((tx) => work(wrapPrisma(tx)), {
      isolationLevel: prismaLevels[level],
      // The defaults of 2 s and 5 s can expire on a busy machine.
      maxWait: 600_000,
      timeout: 600_000,
    }),
});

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

const wrapTypeorm = (manager) => ({
  insert: (id) => manager.insert(Order, { id }),
  transaction: (work, level) =>
    manager.transaction(...(level ? [level.toUpperCase()] : []), (tx) => work(wrapTypeorm(tx))),
});

const sharedKnex = knex({ client: "pg" });

const openKysely = (pool) => wrapKysely(new Kysely({ dialect: new PostgresDialect({ pool }) }));

export const orms = {
  Prisma: (client) => wrapPrisma(new PrismaClient({ adapter: new PrismaPg(client) })),
  Drizzle: (client) => wrapDrizzle(drizzle({ client: new pg.Pool(client) })),
  Knex: (client) => wrapKnex(knex({ client: "pg", connectionPool: new pg.Pool(client) })),
  Kysely: (client) => openKysely(new pg.Pool(client)),
  TypeORM: async (client) => {
    const db = new DataSource({ type: "postgres", entities: [Order], extra: client });
    return wrapTypeorm((await db.initialize()).manager);
  },
  "Drizzle without a pool": (client) => wrapDrizzle(drizzle({ client })),
  "Knex without a pool": (client) => wrapKnex(sharedKnex, client),
  "Kysely without a pool": (client) =>
    openKysely({ connect: async () => ({ ...client, release() {} }), end: async () => {} }),
};
