import { readFile } from "node:fs/promises";
import path from "node:path";
import { build } from "esbuild";
import * as z from "zod";
import { inRoot, root } from "../paths.ts";
import { archiveOf } from "./archive.ts";
import { filesIn } from "./files-in.ts";
import { thirdPartyNotice } from "./third-party.ts";

/** A bundle says so to an older one. */
const oldestNode = 20;

/** Files that the engine hands on or gives to Node as they are; they lie beside the bundle. */
const assets = [
  "audit/audit.mjs",
  "runs/starting/peak-memory.cjs",
  "runs/starting/shuffle-listings.mjs",
];

const manifestSchema = z.object({
  version: z.string(),
  license: z.string(),
  description: z.string(),
});

/** Makes the package of the engine, to be installed with npm anywhere; what it needs lies inside. */
export async function enginePackage(): Promise<{
  readonly version: string;
  readonly bytes: Buffer;
}> {
  const { metafile, outputFiles } = await build({
    // Nothing is written, so that several callers can pack at once.
    write: false,
    absWorkingDir: root,
    metafile: true,
    entryPoints: { receipts: "engine/receipts.mjs", index: "engine/index.ts" },
    outdir: "bin",
    outExtension: { ".js": ".mjs" },
    bundle: true,
    splitting: true,
    platform: "node",
    format: "esm",
    target: `node${oldestNode}`,
    inject: [inRoot("scripts", "programs", "since-node-20.ts")],
    define: { BUNDLED_FOR: String(oldestNode) },
    // Packages written as CommonJS ask for node:* through require.
    banner: {
      js: "import { createRequire as requireFrom } from 'node:module'; const require = requireFrom(import.meta.url);",
    },
    logLevel: "warning",
  });
  const { version, license, description } = manifestSchema.parse(
    JSON.parse(await readFile(inRoot("engine", "package.json"), "utf8")),
  );
  const written = {
    name: "receipts",
    version,
    license,
    description,
    type: "module",
    engines: { node: `>=${oldestNode}` },
    bin: { receipts: "bin/receipts.mjs" },
    exports: { ".": "./bin/index.mjs", "./package.json": "./package.json" },
  };
  const files = new Map<string, Uint8Array>([
    ["package.json", Buffer.from(`${JSON.stringify(written, null, 2)}\n`)],
    ["THIRD-PARTY.txt", Buffer.from(thirdPartyNotice(Object.keys(metafile.inputs).sort()))],
    ["LICENSE", await readFile(inRoot("LICENSE"))],
    ["README.md", await readFile(inRoot("engine", "README.md"))],
    ...(await filesIn(inRoot("examples", "any-program"), "example")),
  ]);
  for (const file of outputFiles) files.set(`bin/${path.basename(file.path)}`, file.contents);
  for (const asset of assets) {
    files.set(`bin/${path.basename(asset)}`, await readFile(inRoot("engine", asset)));
  }
  return { version, bytes: await archiveOf(files) };
}
