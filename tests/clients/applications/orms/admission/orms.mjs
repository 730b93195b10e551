import { PrismaPg } from "@prisma/adapter-pg";
import { DataSource } from "typeorm";
import { Order } from "./entities.ts";
import { PrismaClient } from "./generated/client.ts";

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

const wrapTypeorm = (manager) => ({
  insert: (id) => manager.insert(Order, { id }),
  transaction: (work, level) =>
    manager.transaction(...(level ? [level.toUpperCase()] : []), (tx) => work(wrapTypeorm(tx))),
});

export const orms = {
  Prisma: (client) => wrapPrisma(new PrismaClient({ adapter: new PrismaPg(client) })),
  TypeORM: async (client) => {
    const db = new DataSource({ type: "postgres", entities: [Order], extra: client });
    return wrapTypeorm((await db.initialize()).manager);
  },
};
