const assert = require("node:assert");

async function buy(buyer) {
  const url = `${process.env.YICHUS_URL}/buy?buyer=${buyer}`;
  return (await fetch(url, { method: "POST" })).status;
}

async function test() {
  assert.equal((await fetch(process.env.YICHUS_URL)).status, 404);
  assert.equal(await buy("ana"), 201);
  assert.equal(await buy("ben"), 409);
}

test();
