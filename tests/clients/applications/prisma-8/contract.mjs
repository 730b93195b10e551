import { defineContract, postgres15, postgresDriver } from "@prisma/orm-postgres/contract-builder";

const requiredCapabilities = [...postgres15, ...postgresDriver];

/** The tables of docs/admit/orms.md, and the products of the races. */
export const contract = defineContract({ requiredCapabilities }, ({ field, model, type }) => ({
  models: {
    Product: model("Product", {
      fields: { id: field.column(type.Int()).id(), stock: field.column(type.Int()) },
    }).sql({ table: "products" }),
    Order: model("Order", {
      fields: { id: field.column(type.String()).id() },
    }).sql({ table: "orders" }),
    Line: model("Line", {
      fields: {
        orderId: field.column(type.String()).column("order_id"),
        account: field.column(type.String()),
        amount: field.column(type.BigInt()),
      },
    }).sql({ table: "lines" }),
  },
}));
