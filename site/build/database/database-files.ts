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
const programOf = (name: string) => fileURLToPath(new URL(`../../../${name}`, import.meta.url));
const emptyCluster = programOf("scripts/programs/print-empty-cluster.ts");
const standStill = programOf("scripts/programs/stand-still.ts");
const ledgerCluster = programOf("ledger/print-ledger-cluster.ts");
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
  let made: Promise<Made> | undefined;
  return {
    name: "database-files",
    hooks: {
      "astro:config:setup": async ({ command, config, addWatchFile, updateConfig }) => {
        if (command !== "build" && command !== "dev") return;
        addWatchFile(path.resolve(events));
        const address = `${config.base.replace(/\/*$/, "/")}database/`;
        made = undefined;
        const makeOnce = () => {
          made ??= make(events, address);
          return made;
        };
        if (command === "build") await makeOnce();
        const plugins = () => [
          fileList(makeOnce),
          eventsFile(events),
          withoutOwnFiles(),
          servedFrom(makeOnce, address),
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
        if (made === undefined) return;
        const folder = path.join(fileURLToPath(dir), "database");
        await mkdir(folder, { recursive: true });
        for (const [name, bytes] of (await made).contents)
          await writeFile(path.join(folder, name), bytes);
      },
    },
  };
}

type Files = DatabaseFiles & { readonly ledger: DatabaseFile };

/** The gzipped files by name. */
type Contents = ReadonlyMap<string, Buffer>;

type Made = { readonly files: Files; readonly contents: Contents };

/**
 * Makes the files, for pages that find them below `address`. Each is named after its content, since another
 * processor may pack it into other bytes. The names avoid `.gz`: some hosts declare such files as encoded, and
 * browsers then inflate them.
 */
async function make(events: string, address: string): Promise<Made> {
  const contents = new Map<string, Buffer>();
  const packed = async (kind: string, bytes: Buffer): Promise<DatabaseFile> => {
    const digest = createHash("sha256").update(bytes).digest("hex");
    const small = await cached(["gzip 7", digest], () => promisify(gzip)(bytes, { level: 7 }));
    const name = `${kind}-${digest.slice(0, 12)}.packed`;
    contents.set(name, small);
    return { address: `${address}${name}`, bytes: small.length, inflated: bytes.length };
  };
  const cluster = await printedBy([emptyCluster]);
  const sources = [events, standStill, ...globSync("{ledger,lib/formats}/**/*.ts").sort()];
  const [engine, bundle, image, ledger] = await Promise.all([
    engineFile("pglite.wasm").then((bytes) => packed("engine.wasm", bytes)),
    engineFile("pglite.data").then((bytes) => packed("engine.data", bytes)),
    packed("cluster.tar", cluster),
    cached([cluster, ...sources.map((name) => readFileSync(name))], () =>
      printedBy(["--liftoff-only", "--import", standStill, ledgerCluster, events], cluster),
    ).then((bytes) => packed("ledger.tar", bytes)),
  ]);
  return { files: { engine, bundle, image, ledger }, contents };
}

function engineFile(name: string): Promise<Buffer> {
  return readFile(path.join(enginePackage, "dist", name));
}

/** Runs Node with these bytes as input, and returns its output. */
async function printedBy(program: readonly string[], given: Buffer = Buffer.of()): Promise<Buffer> {
  const running = promisify(execFile)(process.execPath, program, {
    encoding: "buffer",
    // NODE_OPTIONS carries the TypeScript loader, where Node needs one.
    env: { TZ: "UTC", NODE_OPTIONS: process.env["NODE_OPTIONS"] },
    maxBuffer: 64 * 1024 * 1024,
  });
  running.child.stdin?.end(given);
  return (await running).stdout;
}

/** Provides the module `receipts:database-files`. */
function fileList(makeOnce: () => Promise<Made>): Plugin {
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

function withoutOwnFiles(): Plugin {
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
function servedFrom(makeOnce: () => Promise<Made>, address: string): Plugin {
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
