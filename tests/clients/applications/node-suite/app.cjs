// Every route loses an update. Each way of calling the application has its own, so the verdicts show which were scanned.
const express = require("express");
const pool = new (require("pg").Pool)({ allowExitOnIdle: true });

const app = express().use(express.json());
app.post("/:route", async (request, response) => {
  const [{ total }] = (await pool.query("select total from likes")).rows;
  await pool.query("update likes set total = $1", [total + request.body.count]);
  response.status(201).json({ port: process.env.PORT });
});

module.exports = app;
if (require.main === module) app.listen(process.env.PORT, "127.0.0.1");
