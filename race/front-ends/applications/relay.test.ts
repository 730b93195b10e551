import { once } from "node:events";
import { createServer, get, type RequestListener } from "node:http";
import type { AddressInfo } from "node:net";
import { gzipSync } from "node:zlib";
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

test.for([
  [0, "gzip", { status: 200, errors: "taken" }],
  [17, "identity", { status: 200, errors: "taken" }],
  [65, "gzip", { status: undefined, excerpt: expect.stringContaining("more than 64 MiB") }],
  [65, "identity", { status: undefined, excerpt: expect.stringContaining("more than 64 MiB") }],
] as const)(
  "GraphQL errors after %i MiB of data with the encoding %s are no success",
  async ([mebibytes, encoding, expected]) => {
    const body = `{"data": "${" ".repeat(mebibytes * 2 ** 20)}", "errors": [{"message": "taken"}]}`;
    const { relay } = await relayTo((_, response) =>
      response
        .writeHead(200, { "content-type": "application/json", "content-encoding": encoding })
        .end(encoding === "gzip" ? gzipSync(body, { level: 1 }) : body),
    );
    const [response] = await once(get(relay.url), "response");
    await once(response.resume(), "end");
    expect(relay.takeRequests()).toMatchObject([{ response: expected }]);
  },
);
