import { bigint, pgTable, text } from "drizzle-orm/pg-core";

export const orders = pgTable("orders", { id: text().primaryKey() });

export const lines = pgTable("lines", {
  orderId: text("order_id").notNull(),
  account: text().notNull(),
  amount: bigint({ mode: "bigint" }).notNull(),
});
