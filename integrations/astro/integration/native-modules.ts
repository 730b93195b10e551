import { readFileSync } from "node:fs";
import { fileURLToPath, pathToFileURL } from "node:url";
import type { Plugin } from "vite";

/**
 * Returns a plugin that lets Node load the package's bundled modules under `astro dev`. Vite would parse and rewrite
 * each of them before the first page.
 */
export function loadNatively(packageUrl: URL): Plugin {
  const directory = fileURLToPath(packageUrl);
  return {
    name: "receipts-native-modules",
    apply: "serve",
    enforce: "pre",
    async load(id) {
      // An adapter's environment may execute its modules outside Node.
      const isNode = this.environment.config.consumer === "server" && "runner" in this.environment;
      if (!isNode || !id.startsWith(directory) || !id.endsWith(".mjs")) return undefined;
      // Only Vite has the virtual modules. The import fails if another of the package's modules needs one.
      if (readFileSync(id, "utf8").includes('"virtual:')) return undefined;
      const module: object | undefined = await import(pathToFileURL(id).href).catch(() => {});
      if (module === undefined) return undefined;
      const file = JSON.stringify(id);
      const names = Object.keys(module);
      return `const native = process.getBuiltinModule("node:module").createRequire(${file})(${file});
const { ${names.map((name, at) => `${name}: _${at}`)} } = native;
export { ${names.map((name, at) => `_${at} as ${name}`)} };`;
    },
  };
}
