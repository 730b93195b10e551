import { existsSync, realpathSync } from "node:fs";
import path from "node:path";
import { fileURLToPath } from "node:url";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import type { AstroConfig, IntegrationResolvedRoute } from "astro";
import type { Plugin } from "vite";

// Finds the runs whose outputs are the sources of pages, such as the Markdown of a notebook.

const contentId = "\0astro:content";
const wrapperId = "\0receipts:content";

/** Prerendering happens in this process, but in a bundle, which can reach the integration only through a global. */
const renderedKey = "receipts.renderedEntries";

const wrapperCode = `import { render as renderEntry } from "astro:content";
export * from "astro:content";
export function render(entry, ...rest) {
  if (entry?.filePath) globalThis[Symbol.for("${renderedKey}")]?.add(entry.filePath);
  return renderEntry(entry, ...rest);
}`;

/**
 * Returns a plugin that adds the file of each collection entry that a build renders to `files`. A collection may also
 * load entries that get no page, such as drafts, and no hook of Astro reports which.
 */
export function trackRenderedEntries(files: Set<string>): Plugin {
  return {
    name: "receipts-rendered-entries",
    apply: "build",
    enforce: "pre",
    buildStart() {
      Reflect.set(globalThis, Symbol.for(renderedKey), files);
    },
    resolveId: {
      order: "pre",
      filter: { id: /^astro:content$/ },
      async handler(id, importer) {
        // Older versions of Vite ignore the filter.
        if (id !== "astro:content" || importer === wrapperId) return undefined;
        const resolved = await this.resolve(id, importer);
        return resolved?.id === contentId ? wrapperId : resolved;
      },
    },
    load: (id) => (id === wrapperId ? wrapperCode : undefined),
  };
}

/** Lists the files of the site's pages. Astro makes no route for a file whose name starts with `_`. */
export function listRouteFiles(routes: readonly IntegrationResolvedRoute[]): readonly string[] {
  return routes.filter(({ type }) => type === "page").map(({ entrypoint }) => entrypoint);
}

/**
 * Lists the IDs of the runs that write one of `pageFiles`, which are relative to Astro's root, or an HTML file that
 * Astro copies into the site.
 */
export function listPageWriters(
  runs: readonly Run[],
  projectRoot: string,
  pageFiles: Iterable<string>,
  { root, publicDir }: Pick<AstroConfig, "root" | "publicDir">,
): readonly string[] {
  const pages = new Set([...pageFiles].flatMap((file) => locate(fileURLToPath(root), file)));
  const copied = locate(fileURLToPath(publicDir));
  const isPage = (file: string) =>
    pages.has(file) ||
    (file.endsWith(".html") && copied.some((directory) => file.startsWith(directory + path.sep)));
  return runs
    .filter(({ directory, products }) =>
      products.flatMap(({ name }) => locate(projectRoot, directory, name)).some(isPage),
    )
    .map(({ id }) => id);
}

/** Returns the real path of a file, if it exists. */
function locate(...parts: readonly string[]): readonly string[] {
  const file = path.resolve(...parts);
  return existsSync(file) ? [realpathSync.native(file)] : [];
}
