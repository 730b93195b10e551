import { once } from "node:events";
import { createServer, get, type RequestListener } from "node:http";
import type { AddressInfo } from "node:net";
import { expect, onTestFinished, test, vi } from "vitest";
import { sendRequest } from "./http.ts";
import { openRelay } from "./relay.ts";
import type { ServerCopy } from "./server-copy.ts";

async function relayTo(handle: RequestListener) {
  const server = createServer(handle).listen(0, "127.0.0.1");
  await once(server, "listening");
  const address = { host: "127.0.0.1", port: (server.address() as AddressInfo).port };
  const markLost = vi.fn();
  const relay = await openRelay({ getAddress: () => address, markLost } as unknown as ServerCopy);
  onTestFinished(() => {
    relay.close();
    server.close().closeAllConnections();
  });
  return { relay, address, markLost };
}

test("a client's disconnect reaches the server, which does not count as lost", async () => {
  const onClose = vi.fn();
  const { relay, markLost } = await relayTo((_, response) =>
    response.on("close", onClose).write("a"),
  );
  get(relay.url, (response) => response.destroy());
  await expect.poll(() => onClose).toHaveBeenCalled();
  expect(relay.takeRequests()).toMatchObject([{ response: { status: 200 }, isAbandoned: true }]);
  expect(markLost).not.toHaveBeenCalled();
});

test("a server's disconnect in the middle of a response reaches the client", async () => {
  const { relay, markLost } = await relayTo((_, response) =>
    response.write("a", () => response.destroy()),
  );
  await expect(fetch(relay.url).then((response) => response.text())).rejects.toThrow();
  expect(markLost).toHaveBeenCalled();
});

test("a response that precedes the end of a large upload arrives, through the relay and directly", async () => {
  const { relay, address, markLost } = await relayTo((_, response) =>
    response.writeHead(409).end(),
  );
  const upload = { method: "POST", path: "/", headers: [], body: Buffer.alloc(20_000_000) };
  expect((await fetch(relay.url, upload)).status).toBe(409);
  expect((await sendRequest(address, upload)).status).toBe(409);
  expect(markLost).not.toHaveBeenCalled();
});
