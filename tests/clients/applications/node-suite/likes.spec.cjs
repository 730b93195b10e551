// Runs under Jest, Vitest and `node --test`.
const assert = require("node:assert");
const { once } = require("node:events");
const { createServer } = require("node:http");
const supertest = require("supertest");
const app = require("./app.cjs");
const mocks = require("./mocks.cjs");

const test = globalThis.test ?? require("node:test");

async function post(server, path) {
  await once(server, "listening");
  const response = await fetch(`http://localhost:${server.address().port}${path}`, {
    method: "POST",
    headers: { "content-type": "application/json" },
    body: '{"count": 1}',
  });
  await response.text();
  server.close().closeAllConnections();
  return response.status;
}

test("supertest gets the scanned server's response", async () => {
  await supertest(app).post("/supertest").send({ count: 1 }).expect(201, /port/);
});

test("the application listens on a free port", async () => {
  assert.equal(await post(app.listen(0), "/listen"), 201);
});

test("mock servers answer themselves", async () => {
  const inline = createServer((_, response) => response.writeHead(202).end());
  for (const server of [inline, mocks.named, mocks.framework()])
    assert.equal(await post(server.listen(0), "/mail"), 202);
});

test("the application runs inside a handler of the test", async () => {
  const wrapper = createServer((request, response) => app(request, response));
  assert.equal(await post(wrapper.listen(0), "/wrapped"), 201);
});
