import path from "node:path";
import { preview } from "astro";
import { freePort } from "../free-port.ts";
import { inRoot } from "../paths.ts";

/** A built site, served on this machine until it is stopped. */
export type Preview = {
  /** Of the home page, base included: `http://localhost:41234/receipts/`. */
  readonly address: string;
  readonly stop: () => Promise<void>;
};

/**
 * Serves `out` as a plain host would, under `RECEIPTS_BASE`. Throws when nothing is built there. It runs in this
 * process: the command `astro preview` refuses to start while another one is open.
 */
export async function startPreview(out: string): Promise<Preview> {
  process.env["ASTRO_TELEMETRY_DISABLED"] = "1";
  const server = await preview({
    root: inRoot(),
    outDir: path.resolve(inRoot(), out),
    logLevel: "error",
    server: { port: await freePort() },
  });
  const base = (process.env["RECEIPTS_BASE"] ?? "/").replace(/\/*$/, "/");
  return { address: `http://localhost:${server.port}${base}`, stop: () => server.stop() };
}
