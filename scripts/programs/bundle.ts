import { execFile } from "node:child_process";
import { existsSync, realpathSync } from "node:fs";
import { mkdir, rename, writeFile } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { promisify } from "node:util";
import { writeWhole } from "@receipts/disk/write.ts";
import { type BuildOptions, build, type Plugin } from "esbuild";
import { cachedFrom, sources } from "../cache.ts";
import { inRoot, root } from "../paths.ts";
import { emptyClusterTar } from "./empty-cluster.ts";

/** The programs that a manifest row may name, each with what it must find at run time. */
const entryPoints = {
  yichus: "solver/yichus.mjs",
  evenly: "ledger/evenly.mjs",
  "race-ledger": "examples/ledger-races/race-ledger.mjs",
} as const;

export type Program = keyof typeof entryPoints;

/** Returns whether the name is one of our programs. */
export function isProgram(name: string): name is Program {
  return Object.hasOwn(entryPoints, name);
}

/** Bundles refuse to start on an older Node. */
export const oldestNode = "20";

/**
 * Returns the modules that a program's package exports, by name: `index` is the `index.ts`
 * beside the program, where there is one.
 */
export function librariesOf(program: Program): Readonly<Record<string, string>> {
  const index = join(dirname(entryPoints[program]), "index.ts");
  return {
    ...(existsSync(inRoot(index)) ? { index } : {}),
    ...(program === "yichus"
      ? { postgres: "solver/postgres/index.ts", race: "solver/race/library/expect-no-race.ts" }
      : {}),
  };
}

/** PGlite finds its WebAssembly beside its own files, so it stays a package. */
const external = ["@electric-sql/pglite", "@electric-sql/pglite/*"];

const shared = {
  absWorkingDir: root,
  metafile: true,
  bundle: true,
  platform: "node",
  target: `node${oldestNode}`,
  inject: [inRoot("scripts", "programs", "since-node-20.ts")],
  external,
  logLevel: "warning",
} satisfies BuildOptions;

/** The folder of the bundles that runs start, and of their data files. */
export const bundles = inRoot("build", "programs");

/** Returns the folders that a program may read besides the run's: its bundle and external packages. */
export function programReads(): readonly string[] {
  const folders = [bundles, inRoot("node_modules", "@electric-sql")];
  // Packages may be links: they are looked up by one path and read by another.
  const present = folders.filter(existsSync).flatMap((folder) => [folder, realpathSync(folder)]);
  // Node 22.12 also needs permission for the location that it probes on the way up from the bundles.
  return [...present, inRoot("build", "node_modules", "@electric-sql", "pglite")];
}

/** Embeds the interfaces of the Bosatsu library, so that no run has to compile it. */
const libraryInterfaces: Plugin = {
  name: "library-interfaces",
  setup: ({ onLoad }) => {
    onLoad({ filter: /solver[\\/]bosatsu[\\/]library[\\/]interfaces\.ts$/ }, async () => {
      const args = [inRoot("solver", "print-interfaces.ts")];
      const inputs = () =>
        sources("solver/print-interfaces.ts", "{solver/bosatsu,lib/formats}/**/*.ts");
      const printed = await cachedFrom(inputs, async () => {
        const options = { encoding: "buffer", maxBuffer: 2 ** 26 } as const;
        return (await promisify(execFile)(process.execPath, args, options)).stdout;
      });
      // Getters keep the texts that a command never reads out of its cached bytecode.
      const getters = Object.entries(JSON.parse(printed.toString())).map(
        ([name, text]) => `get ${JSON.stringify(name)}() { return ${JSON.stringify(text)}; }`,
      );
      return { contents: `export const libraryInterfaces = {${getters.join()}};`, loader: "js" };
    });
  },
};

const clusterName = "empty-cluster.tar";

/** The ledger starts each engine in memory from a cluster that was made once. */
const emptyCluster: Plugin = {
  name: "empty-cluster",
  setup: ({ onLoad }) => {
    onLoad({ filter: /ledger[\\/]store[\\/]empty-cluster\.ts$/ }, () => ({
      contents: `import { readFile } from "node:fs/promises";
        const file = new URL("./${clusterName}", import.meta.url);
        export const emptyCluster = async () => new Blob([await readFile(file)]);`,
      loader: "js",
    }));
  },
};

/**
 * Bundles one program into `folder` as `<program>.mjs`, beside what it loads on demand. `asPackage` adds
 * source maps and the modules that other programs import. Returns the files that went into it, as paths from the
 * top of the repository.
 */
export async function bundleProgram(
  program: Program,
  folder: string,
  { asPackage = false }: { readonly asPackage?: boolean } = {},
): Promise<readonly string[]> {
  await mkdir(folder, { recursive: true });
  const made = program === "evenly" ? writeEmptyCluster(folder) : undefined;
  const libraries = asPackage ? librariesOf(program) : {};
  const script = program === "yichus" ? await bundleScript(folder, asPackage) : undefined;
  const { metafile } = await build({
    ...shared,
    entryPoints: { [program]: entryPoints[program], ...libraries },
    sourcemap: asPackage,
    outdir: folder,
    outExtension: { ".js": ".mjs" },
    chunkNames: `${program}-[hash]`,
    splitting: true,
    format: "esm",
    plugins: [libraryInterfaces, emptyCluster, ...(script ? [script.launcher] : [])],
    define: { BUNDLED_FOR: JSON.stringify(oldestNode) },
    // Packages written as CommonJS ask for node:* through require.
    banner: {
      js: "import { createRequire as requireFrom } from 'node:module'; const require = requireFrom(import.meta.url);",
    },
  });
  await made;
  return Object.keys({ ...metafile.inputs, ...script?.inputs }).sort();
}

/** Bundles a library module into one CommonJS file. Returns its inputs, as `bundleProgram` does. */
export async function bundleAsCommonJs(module: string, file: string): Promise<readonly string[]> {
  const { metafile } = await build({
    ...shared,
    entryPoints: [module],
    outfile: file,
    format: "cjs",
    supported: { "dynamic-import": false },
    define: { "import.meta.filename": "__filename" },
  });
  return Object.keys(metafile.inputs);
}

/**
 * Bundles the commands of `yichus` as one CommonJS script, whose bytecode `run-script.ts` can cache. Returns its
 * inputs, and a plugin that makes the entry point start that script.
 */
async function bundleScript(folder: string, sourcemap: boolean) {
  const { metafile, outputFiles } = await build({
    ...shared,
    write: false,
    entryPoints: ["solver/main.ts"],
    sourcemap,
    outdir: folder,
    outExtension: { ".js": ".cjs" },
    entryNames: "yichus-[hash]",
    format: "cjs",
    minifyWhitespace: true,
    supported: { "dynamic-import": false },
    plugins: [libraryInterfaces],
    define: { "import.meta.filename": "__filename" },
  });
  for (const { path, text } of outputFiles) {
    // Another build may be running the script.
    const why = writeWhole(path, [asAscii(text)]);
    if (why !== undefined) throw new Error(`${path}: cannot be written: ${why}`);
  }
  const name = basename(Object.keys(metafile.outputs).find((it) => it.endsWith(".cjs")) ?? "");
  const launcher: Plugin = {
    name: "launcher",
    setup: ({ onLoad }) => {
      onLoad({ filter: /solver[\\/]main\.ts$/ }, () => ({
        contents: `import { runScript } from "../scripts/programs/run-script.ts"; runScript("./${name}");`,
      }));
    },
  };
  return { inputs: metafile.inputs, launcher };
}

/** Escapes what esbuild leaves in regular expressions. ASCII loads without decoding, in half the memory. */
function asAscii(text: string): string {
  return text.replace(
    /[\x80-\uffff]/g,
    (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );
}

/** Writes the cluster whole or not at all, since another build may be reading it. Throws when it cannot. */
async function writeEmptyCluster(folder: string): Promise<void> {
  const target = join(folder, clusterName);
  const unfinished = `${target}.${process.pid}`;
  await writeFile(unfinished, await emptyClusterTar());
  await rename(unfinished, target);
}
