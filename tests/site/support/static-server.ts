import { existsSync, readFileSync, statSync } from "node:fs";
import { createServer, type ServerResponse } from "node:http";
import path from "node:path";
import { type HostHeaders, readHostHeaders } from "../../../scripts/pages/host-headers.ts";

const mediaTypes: Readonly<Record<string, string>> = {
  ".css": "text/css; charset=utf-8",
  ".html": "text/html; charset=utf-8",
  ".js": "text/javascript; charset=utf-8",
  ".mjs": "text/javascript; charset=utf-8",
  ".json": "application/json; charset=utf-8",
  ".svg": "image/svg+xml",
  ".txt": "text/plain; charset=utf-8",
  ".wasm": "application/wasm",
  ".xml": "application/xml; charset=utf-8",
};

export type SiteServer = {
  /** The server's origin, such as `http://127.0.0.1:41234`, without the base path. */
  readonly origin: string;
  readonly close: () => Promise<void>;
};

/**
 * Serves a built site under `base` as a static host does. It serves files unchanged, serves `index.html` for a
 * directory, and responds to any other path, including those outside `base`, with `404.html` and status 404. It sends
 * the headers from `_headers`, so the pages and workers must work under the strictest policy. A test can delay
 * a request, or make it fail, through `isAvailable`.
 */
export async function serveSite(
  directory: string,
  base: string,
  isAvailable: (pathname: string) => Promise<boolean> = async () => true,
): Promise<SiteServer> {
  if (!existsSync(path.join(directory, "404.html"))) {
    throw new Error(`${directory} holds no site: build it first`);
  }
  const getHeaders = readHostHeaders(directory);
  const server = createServer(async (request, response) => {
    const { pathname } = new URL(request.url ?? "/", "http://localhost");
    if (!(await isAvailable(pathname))) return void response.writeHead(503).end();
    respond({ directory, base, getHeaders }, decodeURIComponent(pathname), response);
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const address = server.address();
  if (address === null || typeof address === "string") throw new Error("the server has no port");
  return {
    origin: `http://127.0.0.1:${address.port}`,
    close: () =>
      new Promise((resolve, reject) => {
        server.closeAllConnections();
        server.close((error) => (error === undefined ? resolve() : reject(error)));
      }),
  };
}

type Site = { readonly directory: string; readonly base: string; readonly getHeaders: HostHeaders };

function respond(site: Site, pathname: string, response: ServerResponse): void {
  const { directory, base, getHeaders } = site;
  const name = pathname.startsWith(base) ? pathname.slice(base.length) : undefined;
  const file = name === undefined ? undefined : resolveFile(directory, name);
  const servedFile = file ?? path.join(directory, "404.html");
  const bytes = readFileSync(servedFile);
  response.writeHead(file === undefined ? 404 : 200, {
    "content-type": mediaTypes[path.extname(servedFile)] ?? "application/octet-stream",
    ...getHeaders(file === undefined ? "/404.html" : `/${name}`),
    "content-length": bytes.length,
  });
  response.end(bytes);
}

function resolveFile(directory: string, name: string): string | undefined {
  const target = path.join(directory, name);
  if (!target.startsWith(path.resolve(directory))) return undefined;
  const file = name === "" || name.endsWith("/") ? path.join(target, "index.html") : target;
  return existsSync(file) && statSync(file).isFile() ? file : undefined;
}
