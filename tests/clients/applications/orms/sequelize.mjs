import { DataTypes, Sequelize } from "sequelize";

const sequelize = new Sequelize(process.env.DATABASE_URL, {
  logging: false,
  define: { timestamps: false },
});
const Product = sequelize.define("product", { stock: DataTypes.INTEGER });
const Order = sequelize.define("order", { buyer: { type: DataTypes.TEXT, primaryKey: true } });

export function buy(buyer, lock) {
  return sequelize.transaction(async (transaction) => {
    const product = await Product.findByPk(1, { transaction, lock });
    if (product.stock < 1) return false;
    await product.decrement("stock", { transaction });
    await Order.create({ buyer }, { transaction });
    return true;
  });
}

export const close = () => sequelize.close();
