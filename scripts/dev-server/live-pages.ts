import { createReadStream, existsSync } from "node:fs";
import path from "node:path";
import { artifactsDirectory, inRoot } from "receipts/project.ts";
import type { Plugin, ViteDevServer } from "vite";

/** The development server's interface for reporting run results to open pages. */
export type LivePages = {
  readonly plugin: Plugin;
  readonly reload: () => void;
  /** Makes requests wait until this work has ended, because it replaces outdated results. */
  readonly holdUntil: (work: Promise<unknown>) => void;
  /** Shows an error overlay on the open pages. The next reload removes it. */
  readonly showError: (message: string) => void;
  /** Returns the site's base path, with a trailing slash. */
  readonly base: () => string;
};

/** The files of the documentation. Pages read them without an import, so Vite does not know that they are used. */
const manualFile = /^(?:docs\/.+|bench\/README|[^/]+)\.md$/;

/**
 * Creates the Vite plugin that reloads pages when results or manuals change, and that serves results and sources at the
 * same URLs as a built site.
 */
export function createLivePages(): LivePages {
  let server: ViteDevServer | undefined;
  let held: Promise<unknown> | undefined;
  const base = () => (server?.config.base ?? "/").replace(/\/*$/, "/");
  const reload = () => server?.ws.send({ type: "full-reload" });
  return {
    base,
    reload,
    holdUntil(work) {
      held = work.catch(() => undefined);
    },
    plugin: {
      name: "receipts-live-pages",
      configureServer(devServer) {
        server = devServer;
        devServer.watcher.on("change", (file) => {
          if (manualFile.test(path.relative(devServer.config.root, file))) reload();
        });
        devServer.middlewares.use((_request, _response, next) =>
          held === undefined ? next() : void held.then(() => next()),
        );
        devServer.middlewares.use((request, response, next) => {
          const file = resolvePublishedFile(decodeURIComponent(request.url ?? ""), base());
          if (file === undefined) return next();
          const type = file.endsWith(".json") ? "application/json" : "text/plain";
          response.setHeader("content-type", `${type}; charset=utf-8`);
          createReadStream(file).pipe(response);
        });
      },
    },
    showError: (message) =>
      server?.ws.send({ type: "error", err: { message, stack: "", plugin: "receipts" } }),
  };
}

/** Returns the file that a built site would serve below `artifacts/` or `sources/`. */
function resolvePublishedFile(url: string, base: string): string | undefined {
  const name = url.replace(/[?#].*$/, "");
  const relativePath = name.startsWith(base) ? name.slice(base.length) : name.slice(1);
  const parts = relativePath.split("/");
  if (parts.includes("..") || !/\.\w+$/.test(relativePath)) return undefined;
  const [directory, ...rest] = parts;
  const file = directory === "artifacts" ? inRoot(artifactsDirectory, ...rest) : inRoot(...rest);
  const isPublished =
    directory === "artifacts" ||
    (directory === "sources" && /^(content|accepted)$/.test(rest[0] ?? ""));
  return isPublished && existsSync(file) ? file : undefined;
}
