import { existsSync } from "node:fs";
import type { Server } from "node:http";
import path from "node:path";
import { unescape as unescapeUrl } from "node:querystring";
import { preview } from "astro";
import { inRoot } from "../common/paths.ts";
import { findFreePort } from "../servers/free-port.ts";
import { readHostHeaders } from "./host-headers.ts";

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
export async function startPreview(
  outDirectory: string,
  { port, host = false }: { readonly port?: number; readonly host?: boolean } = {},
): Promise<PreviewServer> {
  process.env["ASTRO_TELEMETRY_DISABLED"] = "1";
  const outDir = path.resolve(inRoot(), outDirectory);
  const server = await preview({
    root: inRoot(),
    outDir,
    logLevel: "error",
    server: { port: port ?? (await findFreePort()), host },
  });
  const base = (process.env["RECEIPTS_BASE"] ?? "/").replace(/\/*$/, "/");
  if ("server" in server) {
    redirectDirectories(server.server as Server, outDir, base);
    applyMediaTypes(server.server as Server, outDir, base);
  }
  return { url: `http://localhost:${server.port}${base}`, stop: () => server.stop() };
}

/** Adds the final slash to a page's address, as hosts do. Without it, the page's relative links lead elsewhere. */
function redirectDirectories(server: Server, directory: string, base: string): void {
  const listeners = server.listeners("request");
  server.removeAllListeners("request").on("request", (request, response) => {
    const [, pathname = "", query = ""] = /^([^?]*)(.*)/s.exec(request.url ?? "") ?? [];
    const isPage =
      !pathname.endsWith("/") &&
      `${pathname}/`.startsWith(base) &&
      existsSync(path.join(directory, unescapeUrl(pathname.slice(base.length)), "index.html"));
    // Browsers remember a permanent redirect, which would outlast this site on the port.
    if (isPage)
      response.writeHead(302, { location: `./${path.posix.basename(pathname)}/${query}` }).end();
    else for (const listener of listeners) listener.call(server, request, response);
  });
}

/** Sends the media types that `_headers` gives. Astro's server reads no such file, and takes no plugins. */
function applyMediaTypes(server: Server, directory: string, base: string): void {
  const getHeaders = readHostHeaders(directory);
  server.prependListener("request", ({ url = "" }, response) => {
    const name = url.replace(/\?.*/s, "").slice(base.length - 1);
    const mediaType = getHeaders(name)["content-type"];
    // The page of an input is a directory with the input's name.
    const isPage = existsSync(path.join(directory, name, "index.html"));
    if (mediaType !== undefined && !isPage) response.setHeader("content-type", mediaType);
  });
}
