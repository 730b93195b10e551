import { execFile } from "node:child_process";
import { globSync, readFileSync } from "node:fs";
import { mkdir, readFile, writeFile } from "node:fs/promises";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { sha256 } from "@receipts/formats/text/sync-digest.ts";
import type { AstroIntegration } from "astro";
import { gzipSync } from "fflate";
import type { Plugin } from "vite";
import type { DatabaseFile, DatabaseFiles } from "../../islands/database/files.ts";
import { cached } from "../cache.ts";

const filesModuleName = "receipts:database-files";
const eventsModuleName = "receipts:ledger-events";
const resolveFromRoot = (name: string) =>
  fileURLToPath(new URL(`../../../${name}`, import.meta.url));
const emptyClusterScript = resolveFromRoot("scripts/programs/print-empty-cluster.ts");
const freezeClockScript = resolveFromRoot("scripts/programs/freeze-clock.ts");
const ledgerClusterScript = resolveFromRoot("ledger/print-ledger-cluster.ts");
const pglitePackageDirectory = path.resolve("node_modules/@electric-sql/pglite");

/**
 * Returns an Astro integration that publishes the files needed to run PostgreSQL (PGlite) in the browser: the
 * WebAssembly engine, its data bundle, an empty cluster, and a cluster that holds the ledger built from the `events`
 * file. Each file is gzipped, since few hosts compress such files, and is named after the digest of its content. The
 * virtual module `receipts:database-files` lists their URLs and sizes. PGlite's own references to its files are
 * removed from the bundles, so that nothing is published twice.
 *
 * Building the clusters is slow, so the development server waits until a browser requests them. Pages import only
 * `receipts:ledger-events`, which does not need them.
 */
export function databaseFiles({
  events: eventsPath,
}: {
  readonly events: string;
}): AstroIntegration {
  let buildPromise: Promise<BuiltFiles> | undefined;
  return {
    name: "database-files",
    hooks: {
      "astro:config:setup": async ({ command, config, addWatchFile, updateConfig }) => {
        if (command !== "build" && command !== "dev") return;
        addWatchFile(path.resolve(eventsPath));
        const baseUrl = `${config.base.replace(/\/*$/, "/")}database/`;
        buildPromise = undefined;
        const buildOnce = () => {
          buildPromise ??= buildFiles(eventsPath, baseUrl);
          return buildPromise;
        };
        if (command === "build") await buildOnce();
        const createPlugins = () => [
          createFileListPlugin(buildOnce),
          createEventsPlugin(eventsPath),
          stripEngineFileUrls(),
          serveInDev(buildOnce, baseUrl),
        ];
        updateConfig({
          vite: {
            plugins: createPlugins(),
            worker: { plugins: createPlugins },
            optimizeDeps: { exclude: ["@electric-sql/pglite"] },
          },
        });
      },
      "astro:build:done": async ({ dir }) => {
        if (buildPromise === undefined) return;
        const directory = path.join(fileURLToPath(dir), "database");
        await mkdir(directory, { recursive: true });
        for (const [name, bytes] of (await buildPromise).contents)
          await writeFile(path.join(directory, name), bytes);
      },
    },
  };
}

type PublishedDatabaseFiles = DatabaseFiles & { readonly ledger: DatabaseFile };

/** The gzipped files by name. */
type CompressedFiles = ReadonlyMap<string, Buffer>;

type BuiltFiles = { readonly files: PublishedDatabaseFiles; readonly contents: CompressedFiles };

/**
 * Builds the files that pages load from `baseUrl`. They are not compressed with Node's zlib, whose output depends on the
 * processor. The names do not end in `.gz`, because some hosts serve such files with a content encoding, and browsers
 * then decompress them automatically.
 */
async function buildFiles(eventsPath: string, baseUrl: string): Promise<BuiltFiles> {
  const contents = new Map<string, Buffer>();
  const compressFile = async (kind: string, bytes: Buffer): Promise<DatabaseFile> => {
    const compressed = await cached(["fflate 7", bytes], () =>
      gzipSync(bytes, { level: 7, mtime: 0 }),
    );
    const digest = sha256(compressed);
    const name = `${kind}-${digest.slice(0, 12)}.packed`;
    contents.set(name, compressed);
    return { address: `${baseUrl}${name}`, bytes: compressed.length, inflated: bytes.length };
  };
  const cluster = await runNode(["--liftoff-only", emptyClusterScript]);
  const sources = [
    eventsPath,
    freezeClockScript,
    ...globSync("{ledger,lib/formats}/**/*.ts").sort(),
  ];
  const [engine, bundle, image, ledger] = await Promise.all([
    readEngineFile("pglite.wasm").then((bytes) => compressFile("engine.wasm", bytes)),
    readEngineFile("pglite.data").then((bytes) => compressFile("engine.data", bytes)),
    compressFile("cluster.tar", cluster),
    cached([cluster, ...sources.map((name) => readFileSync(name))], () =>
      runNode(
        ["--liftoff-only", "--import", freezeClockScript, ledgerClusterScript, eventsPath],
        cluster,
      ),
    ).then((bytes) => compressFile("ledger.tar", bytes)),
  ]);
  return { files: { engine, bundle, image, ledger }, contents };
}

function readEngineFile(name: string): Promise<Buffer> {
  return readFile(path.join(pglitePackageDirectory, "dist", name));
}

/** Runs Node with `input` on its standard input, and returns its standard output. */
async function runNode(args: readonly string[], input: Buffer = Buffer.of()): Promise<Buffer> {
  const childProcess = promisify(execFile)(process.execPath, args, {
    encoding: "buffer",
    env: { TZ: "UTC" },
    maxBuffer: 64 * 1024 * 1024,
  });
  childProcess.child.stdin?.end(input);
  return (await childProcess).stdout;
}

/** Provides the module `receipts:database-files`. */
function createFileListPlugin(buildOnce: () => Promise<BuiltFiles>): Plugin {
  return createVirtualModule(filesModuleName, async () => {
    const { ledger, ...files } = (await buildOnce()).files;
    return `export const databaseFiles = ${JSON.stringify(files)};
      export const ledgerFiles = { ...databaseFiles, image: ${JSON.stringify(ledger)} };`;
  });
}

/** Provides the module `receipts:ledger-events`. */
function createEventsPlugin(eventsPath: string): Plugin {
  const code = `export const ledgerEvents = ${JSON.stringify(eventsPath)};`;
  return createVirtualModule(eventsModuleName, () => code);
}

function createVirtualModule(name: string, generate: () => string | Promise<string>): Plugin {
  const resolved = `\0${name}`;
  return {
    name,
    resolveId: (id) => (id === name ? resolved : undefined),
    load: (id) => (id === resolved ? generate() : undefined),
  };
}

/** Removes PGlite's references to its own binary files, so that Vite does not publish a second copy of them. */
function stripEngineFileUrls(): Plugin {
  const reference = /new URL\("(?:\.\/)?(?:pglite|initdb)\.(?:wasm|data)",\s*import\.meta\.url\)/g;
  return {
    name: "engine-without-own-files",
    enforce: "pre",
    transform: (code, id) =>
      id.includes("@electric-sql/pglite") && reference.test(code)
        ? { code: code.replace(reference, 'new URL("about:blank")'), map: null }
        : undefined,
  };
}

/** Serves the files during `astro dev`. */
function serveInDev(buildOnce: () => Promise<BuiltFiles>, baseUrl: string): Plugin {
  return {
    name: "database-files-in-dev",
    configureServer: ({ middlewares }) => {
      middlewares.use(({ url }, response, next) => {
        if (!url?.startsWith(baseUrl)) return next();
        buildOnce().then(({ contents }) => {
          const bytes = contents.get(path.basename(url));
          if (bytes) response.end(bytes);
          else next();
        }, next);
      });
    },
  };
}
