import path from "node:path";
import { preview } from "astro";
import { inRoot } from "../common/paths.ts";
import { findFreePort } from "../servers/free-port.ts";

/** A built site, served on this machine until it is stopped. */
export type PreviewServer = {
  /** The URL of the home page, including the base: `http://localhost:41234/receipts/`. */
  readonly url: string;
  readonly stop: () => Promise<void>;
};

/**
 * Serves the directory `outDirectory` like a static host, under `RECEIPTS_BASE`. Throws if it contains no built site.
 * The server runs in this process, because the `astro preview` command does not start while another instance is
 * running.
 */
export async function startPreview(outDirectory: string): Promise<PreviewServer> {
  process.env["ASTRO_TELEMETRY_DISABLED"] = "1";
  const server = await preview({
    root: inRoot(),
    outDir: path.resolve(inRoot(), outDirectory),
    logLevel: "error",
    server: { port: await findFreePort() },
  });
  const base = (process.env["RECEIPTS_BASE"] ?? "/").replace(/\/*$/, "/");
  return { url: `http://localhost:${server.port}${base}`, stop: () => server.stop() };
}
