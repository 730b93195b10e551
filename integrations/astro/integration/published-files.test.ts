import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import type { AstroConfig } from "astro";
import { createServer } from "vite";
import { expect, onTestFinished, test } from "vitest";
import { servePublishedFiles } from "./published-files.ts";
import { resolveSettings } from "./settings.ts";

// Astro's own middleware removes `base` from the URL, so the plugin sees it in either form.
test.for(["/docs", "/receipts"])(
  "the dev server serves a published file both with and without the base path %s in its URL",
  async (base) => {
    const root = mkdtempSync(path.join(os.tmpdir(), "receipts-dev-"));
    onTestFinished(() => rmSync(root, { recursive: true, force: true }));
    const manifest = { schema: "receipts.manifest/1", runs: [] };
    writeFileSync(path.join(root, "deploy-manifest.json"), JSON.stringify(manifest));
    const config = { base, build: { format: "directory" }, trailingSlash: "ignore" } as AstroConfig;
    const settings = resolveSettings({}, config, {
      root,
      artifacts: "artifacts",
      warn: expect.fail,
    });
    const server = await createServer({
      root,
      configFile: false,
      logLevel: "silent",
      plugins: [servePublishedFiles(settings)],
      server: { host: "127.0.0.1", port: 0, watch: null, ws: false },
    });
    onTestFinished(() => server.close());
    const [origin] = (await server.listen()).resolvedUrls?.local ?? [];
    for (const prefix of ["", base]) {
      const response = await fetch(new URL(`${prefix}/receipts/deploy-manifest.json`, origin));
      expect(await response.json()).toEqual(manifest);
    }
  },
);
