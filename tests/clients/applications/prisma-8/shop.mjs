export function buy(db, buyer, lock) {
  return db.transaction(async ({ orm: { public: tables } }) => {
    const product = tables.Product.where({ id: 1 });
    const { stock } = await (lock ? product.forUpdate() : product).first();
    if (stock < 1) return false;
    await product.updateAll({ stock: stock - 1 });
    await tables.Order.create({ id: buyer });
    return true;
  });
}
