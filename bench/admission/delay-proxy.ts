import { type AddressInfo, connect, createServer } from "node:net";

// The process that `withNetwork` starts. It forwards TCP connections to the Unix socket in its argument, and delays each reply.

const delayMs = 1;

/**
 * The longest sleep between two turns of the event loop, in milliseconds. A timer counts whole milliseconds, and would
 * fire early on a busy loop, which favours the side with more connections.
 */
const sleepMs = 0.1;

const [, , socketPath = ""] = process.argv;
const sleeper = new Int32Array(new SharedArrayBuffer(4));
const delayed: { readonly dueAt: number; readonly send: () => void }[] = [];

const proxy = createServer({ noDelay: true }, (client) => {
  const server = connect(socketPath);
  client.pipe(server);
  server.on("data", (reply) => delay(() => client.write(reply)));
  server.on("end", () => delay(() => client.end()));
  server.on("error", () => client.destroy());
  client.on("error", () => server.destroy());
});
proxy.listen(0, "127.0.0.1", () => process.send?.((proxy.address() as AddressInfo).port));
process.on("disconnect", () => process.exit());

function delay(send: () => void): void {
  if (delayed.length === 0) setImmediate(sendDue);
  delayed.push({ dueAt: performance.now() + delayMs, send });
}

function sendDue(): void {
  const getRemainingMs = () => (delayed[0]?.dueAt ?? Number.POSITIVE_INFINITY) - performance.now();
  Atomics.wait(sleeper, 0, 0, Math.min(sleepMs, getRemainingMs()));
  while (getRemainingMs() <= 0) delayed.shift()?.send();
  if (delayed.length > 0) setImmediate(sendDue);
}
