import { PrismaPg } from "@prisma/adapter-pg";
import { PrismaClient } from "@prisma/client";

const prisma = new PrismaClient({
  adapter: new PrismaPg({ connectionString: process.env.DATABASE_URL }),
  // The defaults of 2 s and 5 s can expire on a busy machine.
  transactionOptions: { maxWait: 600_000, timeout: 600_000 },
});

export function buy(buyer, lock) {
  return prisma.$transaction(async (tx) => {
    const [product] = lock
      ? await tx.$queryRaw`select stock from products where id = ${1} for update`
      : await tx.product.findMany({ where: { id: 1 } });
    if (product.stock < 1) return false;
    await tx.product.update({ where: { id: 1 }, data: { stock: { decrement: 1 } } });
    await tx.order.create({ data: { buyer } });
    return true;
  });
}

export const close = () => prisma.$disconnect();
