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
