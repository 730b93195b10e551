// What a scanned application depends on besides its database: its address and its files.

import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { createCommandRunner } from "../../drivers/replay/command.testing.ts";
import { reservePort } from "../applications/ports.ts";

const run = await createCommandRunner();
const post = (url: string) => `curl -fsS -X POST -H "Origin: ${url}" ${url}/albums`;
const flags = {
  setup: "psql -Xc 'create table albums (name text)'",
  serve: `'${process.execPath}' '${join(import.meta.dirname, "fixture/albums.mjs")}'`,
  scan: post("$YICHUS_URL"),
  noSandbox: true,
};

test("with --port, tests reach the scan at a fixed address, and every server is told that address", async () => {
  const { port, release } = await reservePort();
  onTestFinished(release);
  const scan = post(`http://localhost:${port}`);
  const { status, out, error } = await run(undefined, { ...flags, port, prepare: scan, scan });
  expect([status, out], error).toEqual([0, expect.stringContaining("POST /albums twice")]);
});

test("a port that another server has is refused", async () => {
  const other = createServer().listen(0, "127.0.0.1");
  onTestFinished(() => void other.close());
  await once(other, "listening");
  const { port } = other.address() as AddressInfo;
  const { status, error } = await run(undefined, { ...flags, port });
  expect([status, error]).toEqual([2, expect.stringContaining(`${port}: the port is in use`)]);
});

test("if a leftover file makes a repeated request fail, the scan shows the server's error", async () => {
  const directory = mkdtempSync(join(tmpdir(), "albums-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const serve = `ALBUM='${directory}/summer' ${flags.serve}`;
  const { status, out } = await run(undefined, { ...flags, serve });
  expect([status, out]).toEqual([1, expect.stringMatching(/A file .* left behind.*EEXIST/s)]);
});
