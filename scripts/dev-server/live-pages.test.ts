import { mkdtempSync, realpathSync, rmSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { createServer, type ViteDevServer } from "vite";
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from "vitest";
import { createLivePages } from "./live-pages.ts";

let root = "";
let server: ViteDevServer;

beforeAll(async () => {
  root = realpathSync(mkdtempSync(path.join(os.tmpdir(), "live-pages-")));
  server = await createServer({
    root,
    plugins: [createLivePages().plugin],
    server: { middlewareMode: true, ws: false },
  });
});
afterAll(async () => {
  await server.close();
  rmSync(root, { recursive: true });
});

test.each([
  ["docs/install.md", 1],
  ["docs/ja/race/quick-start.md", 1],
  ["CHANGELOG.md", 1],
  ["bench/README.md", 1],
  ["dist/en/docs/install.md", 0],
  ["artifacts/a/report.md", 0],
])("a change to %s reloads the open pages %i times", (name, count) => {
  const send = vi.spyOn(server.ws, "send");
  onTestFinished(() => send.mockRestore());
  server.watcher.emit("change", path.join(root, name));
  expect(send.mock.calls).toEqual(Array(count).fill([{ type: "full-reload" }]));
});
