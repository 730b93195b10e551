import { EntitySchema } from "typeorm";

export const Order = new EntitySchema({
  name: "Order",
  tableName: "orders",
  columns: { id: { type: "text", primary: true } },
});

export const Line = new EntitySchema({
  name: "Line",
  tableName: "lines",
  columns: {
    orderId: { name: "order_id", type: "text", primary: true },
    account: { type: "text", primary: true },
    amount: { type: "bigint" },
  },
});
