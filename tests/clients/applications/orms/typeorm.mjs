import { DataSource, EntitySchema } from "typeorm";

const Product = new EntitySchema({
  name: "products",
  columns: { id: { type: "int", primary: true }, stock: { type: "int" } },
});
const Order = new EntitySchema({
  name: "orders",
  columns: { buyer: { type: "text", primary: true } },
});
const dataSource = await new DataSource({
  type: "postgres",
  url: process.env.DATABASE_URL,
  entities: [Product, Order],
}).initialize();

export function buy(buyer, lock) {
  return dataSource.transaction(async (manager) => {
    const product = await manager.findOne(Product, {
      where: { id: 1 },
      lock: lock ? { mode: "pessimistic_write" } : undefined,
    });
    if (product.stock < 1) return false;
    await manager.decrement(Product, { id: 1 }, "stock", 1);
    await manager.insert(Order, { buyer });
    return true;
  });
}

export const close = () => dataSource.destroy();
