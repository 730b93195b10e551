import { execFileSync } from "node:child_process";
import fs from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { createServer, type Plugin } from "vite";
import { expect, onTestFinished, test } from "vitest";
import type { Settings } from "./settings.ts";
import { refusePrivateFiles } from "./shared-server.ts";

const undecided = ["next.csv", "next.mjs", "next.txt"];

const files = {
  ...Object.fromEntries(undecided.map((name) => [name, "94663"])),
  "deploy-manifest.json": JSON.stringify({ runs: [], withheld: ["staff.csv"] }),
  "start.js": 'import "./site.css"; new Worker(new URL("./worker.js", import.meta.url));',
  "worker.js": "postMessage(1);",
  "site.css": "p { background: url(./paper.png); }",
  "paper.png": "",
};

/** Serves a project that has had a private file, and returns a function that gives the status of a request. */
async function serve(...plugins: readonly Plugin[]) {
  const root = fs.realpathSync(fs.mkdtempSync(path.join(tmpdir(), "shared-server-")));
  for (const [name, text] of Object.entries(files)) fs.writeFileSync(path.join(root, name), text);
  execFileSync("git", ["init", "--quiet"], { cwd: root });
  const settings = { root, artifacts: "artifacts" } as Settings;
  const guard: Plugin = {
    name: "guard",
    configureServer: (server) => void server.middlewares.use(refusePrivateFiles(server, settings)),
  };
  const server = await createServer({
    root,
    configFile: false,
    plugins: [guard, ...plugins],
    optimizeDeps: { noDiscovery: true },
    server: { host: "127.0.0.1", port: 0, ws: false, watch: null },
  });
  onTestFinished(async () => {
    await server.close();
    fs.rmSync(root, { recursive: true, force: true });
  });
  await server.listen();
  await server.environments.client.transformRequest("/start.js");
  return async (name: string) => (await fetch(`${server.resolvedUrls?.local[0]}${name}`)).status;
}

test("a request's query does not make an undecided file a worker", async () => {
  const getStatus = await serve();
  expect(await getStatus("worker.js?worker_file&type=classic")).toBe(200);
  // The module of a style sheet quotes its own URL.
  expect(await getStatus('site.css?x="/next.csv?worker_file')).toBe(200);
  expect(await getStatus("next.csv")).toBe(403);
});

test("the files that a style sheet only watches, as with Tailwind, are no part of the site", async () => {
  const getStatus = await serve({
    name: "class-scanner",
    transform(_code, id) {
      if (!id.endsWith(".css")) return;
      for (const name of undecided) this.addWatchFile(path.join(path.dirname(id), name));
    },
  });
  expect(await getStatus("site.css")).toBe(200);
  expect(await getStatus("paper.png")).toBe(200);
  expect(await Promise.all(undecided.map(getStatus))).toEqual([403, 403, 403]);
});
