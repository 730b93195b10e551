import { existsSync } from "node:fs";
import { fileURLToPath } from "node:url";
import type { Plugin } from "vite";
import type { Settings } from "./settings.ts";

/**
 * Provides the settings and the page layout to components as virtual modules. Throws if the layout file is
 * missing.
 */
export function createVirtualModules(settings: Settings, layout: URL): Plugin {
  const file = fileURLToPath(layout);
  if (!existsSync(file))
    throw new Error(
      `receipts({ layout }): ${file} does not exist. Give a path relative to the site's root.`,
    );
  const modules = new Map([
    ["virtual:receipts/settings", `export const settings = ${JSON.stringify(settings)};`],
    ["virtual:receipts/layout", `export { default } from ${JSON.stringify(file)};`],
  ]);
  return {
    name: "receipts-virtual-modules",
    resolveId: (id) => (modules.has(id) ? `\0${id}` : undefined),
    load: (id) => (id.startsWith("\0") ? modules.get(id.slice(1)) : undefined),
  };
}
