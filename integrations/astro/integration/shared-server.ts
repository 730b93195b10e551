import { realpathSync, statSync } from "node:fs";
import type { IncomingMessage } from "node:http";
import path from "node:path";
import { unescape as decodeUrl } from "node:querystring";
import { getFileStatus } from "receipts/privacy/served-files.ts";
import type { Connect, ViteDevServer } from "vite";
import type { Settings } from "./settings.ts";

// Vite serves every file of the project by its path, also to other machines.

const codeName = /\.(?:astro|svelte|vue|[cm]?[jt]sx?|p?css|s[ac]ss|less|styl)$/i;

/** Vite does not always know that a style sheet names one. */
const fontName = /\.(?:woff2?|[ot]tf)$/i;

const urlImport = /[?&]url(?:&|$)/;

/** Returns whether other machines can reach a server. A tunnel connects from this machine, but needs `allowedHosts`. */
export function isShared({ config }: ViteDevServer): boolean {
  const { host, allowedHosts } = config.server;
  const isLoopback = !host || ["localhost", "127.0.0.1", "::1"].includes(String(host));
  return !isLoopback || allowedHosts === true || allowedHosts.some((name) => name !== host);
}

/** Returns a middleware that refuses the project's private files, and the undecided ones that are no part of the site. */
export function refusePrivateFiles(
  server: ViteDevServer,
  settings: Settings,
): Connect.NextHandleFunction {
  const root = realpathSync.native(settings.root);
  const isRefused = (file: string) => {
    const name = path.relative(root, file).split(path.sep).join("/");
    if (/^\.\.\/|(?:^|\/)node_modules\//.test(name)) return false;
    const status = getFileStatus(name.normalize(), settings);
    return status === "private" || (status === "undecided" && !isSiteFile(file, server));
  };
  return (request, response, next) => {
    listRequestedFiles(request, server)
      .then((files) => {
        if (!files.some(isRefused)) return next();
        response.writeHead(403, { "content-type": "text/plain; charset=utf-8" });
        response.end("This file is not public, and other machines can reach this server.\n");
      })
      .catch(next);
  };
}

/** Lists the files that Vite or Astro's image endpoint may answer a request with, also by their real paths. */
async function listRequestedFiles(
  { url = "", headers }: IncomingMessage,
  { config, environments }: ViteDevServer,
): Promise<readonly string[]> {
  const image = new URLSearchParams(url.replace(/^[^?]*/, "")).get("href");
  const paths = [url, ...(image === null ? [] : [image])]
    .map((each) => each.replace(/[?#].*/s, ""))
    .flatMap((each) => [each, decodeUrl(each)])
    .flatMap((each) => [each, each.replace(/\.map$/, "")])
    .flatMap((each) =>
      each.startsWith(config.base) ? [each, each.slice(config.base.length - 1)] : each,
    )
    .map((each) => each.replaceAll("\\", "/").replace(/^\/+@(?:fs|id)\//, "/"));
  const files = [...new Set(paths)].flatMap((each) =>
    [config.root, config.publicDir, "/"].map((directory) => path.join(directory, each)),
  );
  // The URL of a module may lack its extension, or use an alias. That of a page is not resolved.
  if (headers["sec-fetch-dest"] !== "document") {
    const id = decodeUrl(url).replace(/^\/@id\//, "");
    const resolved = await environments.client.pluginContainer.resolveId(id).catch(() => null);
    if (resolved) files.push(resolved.id.replace(/[?#].*/s, ""));
  }
  return [...new Set(files.filter(isFile).flatMap((file) => [file, realpathSync.native(file)]))];
}

function isFile(file: string): boolean {
  try {
    return statSync(file).isFile();
  } catch {
    return false;
  }
}

/** Returns whether a build would publish a file. Data that only the server imports does not count, but its URL does. */
function isSiteFile(file: string, server: ViteDevServer): boolean {
  const { config, environments } = server;
  if (config.publicDir && file.startsWith(path.join(config.publicDir, "/"))) return true;
  if (fontName.test(file)) return true;
  const isAsset = config.assetsInclude(file);
  const isUsed = Object.values(environments).some(({ name, moduleGraph }) =>
    [...(moduleGraph.getModulesByFile(file) ?? [])].some(({ id, url }) => {
      // A style sheet watches this file. It may be a picture in it, or any text that Tailwind searches for class names.
      if (id === null) return isAsset && !/\.txt$/i.test(file);
      return name === "client" || isAsset || codeName.test(file) || urlImport.test(url);
    }),
  );
  return isUsed || isWorker(file, server);
}

/** A worker is no import, so only the code of the script that starts it has its URL. */
function isWorker(file: string, { config, environments }: ViteDevServer): boolean {
  const url = path.posix.join(config.base, ...path.relative(config.root, file).split(path.sep));
  // A module may also quote the query of a request, but then with escaped quotation marks.
  const reference = new RegExp(`(?<!\\\\)"${RegExp.escape(url)}\\?worker_file`);
  return environments.client.moduleGraph.idToModuleMap
    .values()
    .some(({ transformResult }) => reference.test(transformResult?.code ?? ""));
}
