import path from "node:path";
import { preview } from "astro";
import { findFreePort } from "../free-port.ts";
import { inRoot } from "../paths.ts";

/** A built site, served on this machine until it is stopped. */
export type PreviewServer = {
  /** The URL of the home page, including the base: `http://localhost:41234/receipts/`. */
  readonly url: string;
  readonly stop: () => Promise<void>;
};

/**
 * Serves `out` like a static host, under `RECEIPTS_BASE`. Throws if nothing is built there. The server runs in this
 * process, because the `astro preview` command refuses to start while another one is running.
 */
export async function startPreview(out: string): Promise<PreviewServer> {
  process.env["ASTRO_TELEMETRY_DISABLED"] = "1";
  const server = await preview({
    root: inRoot(),
    outDir: path.resolve(inRoot(), out),
    logLevel: "error",
    server: { port: await findFreePort() },
  });
  const base = (process.env["RECEIPTS_BASE"] ?? "/").replace(/\/*$/, "/");
  return { url: `http://localhost:${server.port}${base}`, stop: () => server.stop() };
}
