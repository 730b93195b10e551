import { execFile } from "node:child_process";
import { createHash } from "node:crypto";
import { globSync, readFileSync } from "node:fs";
import { mkdir, readFile, writeFile } from "node:fs/promises";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { gzip } from "node:zlib";
import type { AstroIntegration } from "astro";
import type { Plugin } from "vite";
import type { DatabaseFile, DatabaseFiles } from "../../islands/database/files.ts";
import { cached } from "../cache.ts";

const moduleName = "receipts:database-files";
const eventsModuleName = "receipts:ledger-events";
const resolveFromRoot = (name: string) =>
  fileURLToPath(new URL(`../../../${name}`, import.meta.url));
const emptyCluster = resolveFromRoot("scripts/programs/print-empty-cluster.ts");
const freezeClock = resolveFromRoot("scripts/programs/freeze-clock.ts");
const ledgerCluster = resolveFromRoot("ledger/print-ledger-cluster.ts");
const enginePackage = path.resolve("node_modules/@electric-sql/pglite");

/**
 * Publishes PostgreSQL for the browser: the engine, its files and two ready clusters, an empty one and one with
 * the ledger that these events make, each gzipped, since few hosts compress such files, under names with the
 * digest of what is inside. `receipts:database-files` says where they are and how large. The engine's own
 * references to its files are taken out of the bundles, so that nothing is published twice.
 *
 * Making the clusters is slow, so the development server waits until a browser asks for them. Pages import only
 * `receipts:ledger-events`, which does not need them.
 */
export function databaseFiles({ events }: { readonly events: string }): AstroIntegration {
  let built: Promise<BuiltFiles> | undefined;
  return {
    name: "database-files",
    hooks: {
      "astro:config:setup": async ({ command, config, addWatchFile, updateConfig }) => {
        if (command !== "build" && command !== "dev") return;
        addWatchFile(path.resolve(events));
        const address = `${config.base.replace(/\/*$/, "/")}database/`;
        built = undefined;
        const makeOnce = () => {
          built ??= buildFiles(events, address);
          return built;
        };
        if (command === "build") await makeOnce();
        const plugins = () => [
          createFileListPlugin(makeOnce),
          eventsFile(events),
          stripEngineFileUrls(),
          serveInDev(makeOnce, address),
        ];
        updateConfig({
          vite: {
            plugins: plugins(),
            worker: { plugins },
            optimizeDeps: { exclude: ["@electric-sql/pglite"] },
          },
        });
      },
      "astro:build:done": async ({ dir }) => {
        if (built === undefined) return;
        const directory = path.join(fileURLToPath(dir), "database");
        await mkdir(directory, { recursive: true });
        for (const [name, bytes] of (await built).contents)
          await writeFile(path.join(directory, name), bytes);
      },
    },
  };
}

type Files = DatabaseFiles & { readonly ledger: DatabaseFile };

/** The gzipped files by name. */
type Contents = ReadonlyMap<string, Buffer>;

type BuiltFiles = { readonly files: Files; readonly contents: Contents };

/**
 * Builds the files that pages load from `baseUrl`. Each is named after its uncompressed content, since gzip output may
 * differ between processors. The names avoid `.gz`: some hosts declare such files as encoded, and browsers then
 * inflate them.
 */
async function buildFiles(events: string, baseUrl: string): Promise<BuiltFiles> {
  const contents = new Map<string, Buffer>();
  const pack = async (kind: string, bytes: Buffer): Promise<DatabaseFile> => {
    const digest = createHash("sha256").update(bytes).digest("hex");
    const compressed = await cached(["gzip 7", digest], () => promisify(gzip)(bytes, { level: 7 }));
    const name = `${kind}-${digest.slice(0, 12)}.packed`;
    contents.set(name, compressed);
    return { address: `${baseUrl}${name}`, bytes: compressed.length, inflated: bytes.length };
  };
  const cluster = await runNode([emptyCluster]);
  const sources = [events, freezeClock, ...globSync("{ledger,lib/formats}/**/*.ts").sort()];
  const [engine, bundle, image, ledger] = await Promise.all([
    readEngineFile("pglite.wasm").then((bytes) => pack("engine.wasm", bytes)),
    readEngineFile("pglite.data").then((bytes) => pack("engine.data", bytes)),
    pack("cluster.tar", cluster),
    cached([cluster, ...sources.map((name) => readFileSync(name))], () =>
      runNode(["--liftoff-only", "--import", freezeClock, ledgerCluster, events], cluster),
    ).then((bytes) => pack("ledger.tar", bytes)),
  ]);
  return { files: { engine, bundle, image, ledger }, contents };
}

function readEngineFile(name: string): Promise<Buffer> {
  return readFile(path.join(enginePackage, "dist", name));
}

/** Runs Node with these bytes as input, and returns its output. */
async function runNode(program: readonly string[], input: Buffer = Buffer.of()): Promise<Buffer> {
  const running = promisify(execFile)(process.execPath, program, {
    encoding: "buffer",
    // NODE_OPTIONS carries the TypeScript loader, where Node needs one.
    env: { TZ: "UTC", NODE_OPTIONS: process.env["NODE_OPTIONS"] },
    maxBuffer: 64 * 1024 * 1024,
  });
  running.child.stdin?.end(input);
  return (await running).stdout;
}

/** Provides the module `receipts:database-files`. */
function createFileListPlugin(makeOnce: () => Promise<BuiltFiles>): Plugin {
  return virtualModule(moduleName, async () => {
    const { ledger, ...files } = (await makeOnce()).files;
    return `export const databaseFiles = ${JSON.stringify(files)};
      export const ledgerFiles = { ...databaseFiles, image: ${JSON.stringify(ledger)} };`;
  });
}

/** Provides the module `receipts:ledger-events`. */
function eventsFile(events: string): Plugin {
  const code = `export const ledgerEvents = ${JSON.stringify(events)};`;
  return virtualModule(eventsModuleName, () => code);
}

function virtualModule(name: string, generate: () => string | Promise<string>): Plugin {
  const resolved = `\0${name}`;
  return {
    name,
    resolveId: (id) => (id === name ? resolved : undefined),
    load: (id) => (id === resolved ? generate() : undefined),
  };
}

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
function serveInDev(makeOnce: () => Promise<BuiltFiles>, address: string): Plugin {
  return {
    name: "database-files-in-dev",
    configureServer: ({ middlewares }) => {
      middlewares.use(({ url }, response, next) => {
        if (!url?.startsWith(address)) return next();
        makeOnce().then(({ contents }) => {
          const bytes = contents.get(path.basename(url));
          if (bytes) response.end(bytes);
          else next();
        }, next);
      });
    },
  };
}
