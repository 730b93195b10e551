// The application of the scan benchmark. Each route sells from its own table, and the odd ones forget to lock the row.
// `setup` creates the tables, `visit N` sends a request to each of the first N routes, and `serve` starts the server.
import { createServer } from "node:http";
import pg from "pg";

const [command, count] = process.argv.slice(2);
const routeCount = 20;
const pool = new pg.Pool({ allowExitOnIdle: true });

async function buy(shelf) {
  const db = await pool.connect();
  await db.query("begin");
  const lock = shelf % 2 === 0 ? "for update" : "";
  const [{ stock }] = (await db.query(`select stock from shelf${shelf} ${lock}`)).rows;
  if (stock > 0) await db.query(`update shelf${shelf} set stock = stock - 1`);
  await db.query("commit");
  db.release();
  return stock > 0 ? 201 : 409;
}

if (command === "setup") {
  for (let shelf = 0; shelf < routeCount; shelf += 1)
    await pool.query(`create table shelf${shelf} as select 1 as stock`);
} else if (command === "visit") {
  for (let shelf = 0; shelf < Number(count); shelf += 1)
    await fetch(`${process.env.YICHUS_URL}/shelf${shelf}`, { method: "POST" });
} else {
  createServer(async (request, response) => {
    response.writeHead(await buy(Number(request.url.replace("/shelf", "")))).end();
  }).listen(process.env.PORT, "127.0.0.1");
}
