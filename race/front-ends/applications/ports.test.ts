import { once } from "node:events";
import { createServer } from "node:net";
import { expect, onTestFinished, test } from "vitest";
import { reservePort } from "./ports.ts";

async function reserveForTest(firstPort?: number): Promise<number> {
  const { port, release } = await reservePort(firstPort);
  onTestFinished(release);
  return port;
}

test("a reserved port is below the default ephemeral range of Linux", async () => {
  expect(await reserveForTest()).toBeLessThan(32_768);
});

test("a reserved port is not handed out again, even before a server listens on it", async () => {
  const firstPort = await reserveForTest();
  const others = await Promise.all([firstPort, firstPort, firstPort].map(reserveForTest));
  expect(new Set([firstPort, ...others]).size).toBe(4);
});

test("reservePort skips a port on which another server listens, without connecting to that server", async () => {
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
