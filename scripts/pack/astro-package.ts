import { globSync } from "node:fs";
import { readFile } from "node:fs/promises";
import path from "node:path";
import { build, type Plugin } from "esbuild";
import { cachedFrom, sources } from "../cache.ts";
import { inRoot } from "../paths.ts";
import { declarationsOf } from "./declarations.ts";
import { manifestIn, type NpmPackage, npmPackage } from "./npm-package.ts";

/** An import of a module of ours in an Astro file, by the way to it. */
const ownImport = /(?<= from "\.{1,2}\/[^"]+)\.ts(?=";)/g;

/** The engine is installed beside the integration, and what Vite makes is there only in a site. */
const besides: Plugin = {
  name: "besides",
  setup: ({ onResolve }) => {
    onResolve({ filter: /^(receipts|virtual:.*)$/ }, ({ path }) => ({ path, external: true }));
  },
};

/**
 * Returns the package of the integration for Astro: its components as they are, which a site compiles, and the
 * modules behind them in JavaScript with all that they need.
 */
export async function astroPackage(): Promise<NpmPackage> {
  const folder = inRoot("integrations", "astro");
  const pages = globSync("{components,layouts,pages,parts}/*.astro", { cwd: folder }).sort();
  const texts = new Map<string, string>();
  const modules = new Set(["index.ts"]);
  for (const page of pages) {
    const text = await readFile(path.join(folder, page), "utf8");
    for (const [, module = ""] of text.matchAll(
      /^import (?!type).* from "(\.{1,2}\/[^"]+\.ts)";$/gm,
    )) {
      modules.add(path.posix.join(path.posix.dirname(page), module));
    }
    texts.set(page, text.replaceAll(ownImport, ".mjs"));
  }
  const { outputFiles, metafile } = await build({
    absWorkingDir: inRoot(),
    entryPoints: [...modules].sort().map((module) => path.join(folder, module)),
    outbase: folder,
    outdir: folder,
    outExtension: { ".js": ".mjs" },
    chunkNames: "shared/[hash]",
    bundle: true,
    splitting: true,
    format: "esm",
    platform: "node",
    target: "node20",
    write: false,
    metafile: true,
    plugins: [besides],
  });
  const files = new Map<string, Uint8Array>([
    ["index.d.ts", await cachedFrom(() => sources(...typesFrom), types)],
  ]);
  for (const name of ["styles.css", "components/index.ts"]) {
    files.set(name, await readFile(path.join(folder, name)));
  }
  for (const [page, text] of texts) files.set(page, Buffer.from(text));
  for (const { path: file, contents } of outputFiles) {
    files.set(path.relative(folder, file).split(path.sep).join("/"), contents);
  }
  return npmPackage({
    workspace: "integrations/astro",
    readme: ["docs/receipts/astro.md", "docs/receipts/limitations.md"],
    oldestNode: "22.13",
    modules: {
      ".": { types: "./index.d.ts", default: "./index.mjs" },
      "./components": "./components/index.ts",
    },
    fields: {
      keywords: ["astro", "astro-integration", "withastro"],
      peerDependencies: { astro: ">=5 <8", receipts: manifestIn("engine").version },
      // npm would else ask its registry for a package of this name.
      peerDependenciesMeta: { receipts: { optional: true } },
    },
    bundled: Object.keys(metafile.inputs),
    files,
  });
}

const typesFrom = [
  "package-lock.json",
  "tsconfig.json",
  "{integrations/astro,engine,lib,scripts/pack}/**/*.{ts,json}",
];

/** Astro's own types are too many to be written into one file: it imports them. */
async function types(): Promise<Buffer> {
  const [options = ""] = await declarationsOf(["integrations/astro/integration/options.ts"]);
  return Buffer.from(`import type { AstroIntegration } from "astro";

${options}
export default function receipts(options?: Options): AstroIntegration;
`);
}
