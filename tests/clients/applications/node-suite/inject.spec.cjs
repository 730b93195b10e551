// Runs under Jest, Vitest and `node --test`.
const assert = require("node:assert");
const build = require("./fastify-app.cjs");

const test = globalThis.test ?? require("node:test");

test("inject gets the scanned server's response", async () => {
  const headers = { "user-agent": undefined };
  const response = await build().inject().post("/inject").headers(headers).body({ count: 1 });
  assert.equal(response.statusCode, 201);
  assert.equal(response.json().isScanned, true);
  assert.equal(response.cookies.map(({ name }) => name).join(), "a,b");
});

test("a route that only this test defines answers here", async () => {
  const echo = async ({ body }) => body;
  const extended = build().register(async (app) => app.post("/echo", echo), { prefix: "/api" });
  for (const app of [require("fastify")().post("/echo", echo), extended])
    assert.equal((await app.inject().post("/echo").body({ n: 1 })).json().n, 1);
});

test("the root of a prefix reaches the scanned server, with or without a slash", async () => {
  for (const url of ["/status", "/status/"])
    assert.equal((await build().inject(url)).json().isScanned, true);
});
