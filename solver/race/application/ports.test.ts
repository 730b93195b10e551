import { once } from "node:events";
import { createServer } from "node:net";
import { expect, onTestFinished, test } from "vitest";
import { reservePort } from "./ports.ts";

async function reserveForTest(first?: number): Promise<number> {
  const { port, release } = await reservePort(first);
  onTestFinished(release);
  return port;
}

test("a reserved port is below the default ephemeral range of Linux", async () => {
  expect(await reserveForTest()).toBeLessThan(32_768);
});

test("a reserved port is not reserved again, although no server listens on it yet", async () => {
  const first = await reserveForTest();
  const others = await Promise.all([first, first, first].map(reserveForTest));
  expect(new Set([first, ...others]).size).toBe(4);
});

test("a port on which another server listens is skipped without a connection to it", async () => {
  const { port, release } = await reservePort();
  let connections = 0;
  const other = createServer(() => {
    connections += 1;
  });
  await once(other.listen(port, "127.0.0.1"), "listening");
  release();
  const next = await reserveForTest(port);
  await once(other.close(), "close");
  expect({ isSame: next === port, connections }).toEqual({ isSame: false, connections: 0 });
});
