import type { Plugin } from "vite";
import type { PageLayout } from "./layout.ts";
import type { Settings } from "./settings.ts";

/** Provides the settings to the components, and the layout to the generated pages, as virtual modules. */
export function createVirtualModules(settings: Settings, layout?: PageLayout): Plugin {
  const modules = new Map([
    ["virtual:receipts/settings", `export const settings = ${JSON.stringify(settings)};`],
  ]);
  if (layout !== undefined) {
    modules.set("virtual:receipts/layout", reexport({ default: layout.file }));
    modules.set("virtual:receipts/theme", reexport(layout.theme));
  }
  return {
    name: "receipts-virtual-modules",
    resolveId: (id) => (modules.has(id) ? `\0${id}` : undefined),
    load: (id) => (id.startsWith("\0") ? modules.get(id.slice(1)) : undefined),
  };
}

function reexport(components: Readonly<Record<string, string>>): string {
  return Object.entries(components)
    .map(([name, module]) => `export { default as ${name} } from ${JSON.stringify(module)};`)
    .join("\n");
}
