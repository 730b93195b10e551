import { createRequire } from "node:module";

// Loaded before a program that creates a cluster. Freezes the clock and the random source, so that the cluster has the
// same bytes every time and anyone can reproduce the one that a browser downloads.

const startMs = Date.UTC(2026, 0, 1);
globalThis.Date = new Proxy(Date, {
  construct: (target, args) => Reflect.construct(target, args.length === 0 ? [startMs] : args),
  get: (target, name) => (name === "now" ? () => startMs : Reflect.get(target, name)),
});
// PGlite uses this function as /dev/urandom under Node. A cluster's only secret is a nonce for password logins, and
// nobody logs in to this one.
Object.assign(createRequire(import.meta.url)("node:crypto"), {
  randomFillSync: (bytes: Uint8Array) => bytes.fill(7),
});
