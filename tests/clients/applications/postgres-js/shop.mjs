import postgres from "postgres";

const sql = postgres(process.env.DATABASE_URL);

export function buy(buyer, lock) {
  return sql.begin(async (tx) => {
    const [product] =
      await tx`select stock from products where id = ${1} ${lock ? tx`for update` : tx``}`;
    if (product.stock < 1) return false;
    await tx`update products set stock = stock - 1 where id = ${1}`;
    await tx`insert into orders values (${buyer})`;
    return true;
  });
}

export const close = () => sql.end();
