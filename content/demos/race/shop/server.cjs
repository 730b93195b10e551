const { createServer } = require("node:http");
const { Pool } = require("pg");

const pool = new Pool({ connectionString: process.env.DATABASE_URL });

async function buy(buyer) {
  const db = await pool.connect();
  try {
    await db.query("begin");
    const { rows } = await db.query("select stock from products where id = 1");
    const { stock } = rows[0];
    if (stock > 0) {
      await db.query("update products set stock = $1 where id = 1", [stock - 1]);
      await db.query("insert into orders (buyer) values ($1)", [buyer]);
    }
    await db.query("commit");
    return stock > 0;
  } catch (error) {
    await db.query("rollback");
    throw error;
  } finally {
    db.release();
  }
}

createServer((request, response) => {
  const { pathname, searchParams } = new URL(request.url, "http://localhost");
  if (request.method !== "POST" || pathname !== "/buy") {
    return response.writeHead(404).end();
  }
  buy(searchParams.get("buyer")).then(
    (sold) => response.writeHead(sold ? 201 : 409).end(),
    () => response.writeHead(500).end(),
  );
}).listen(process.env.PORT, "127.0.0.1");
