import { execFile } from "node:child_process";
import { createHash } from "node:crypto";
import { globSync } from "node:fs";
import { cp, mkdir, readFile, rename, writeFile } from "node:fs/promises";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { gzip } from "node:zlib";
import type { AstroIntegration } from "astro";
import type { Plugin } from "vite";
import type { DatabaseFile, DatabaseFiles } from "../../islands/database/files.ts";

const moduleName = "receipts:database-files";
const programOf = (name: string) => fileURLToPath(new URL(`../../../${name}`, import.meta.url));
const emptyCluster = programOf("scripts/programs/print-empty-cluster.ts");
const standStill = programOf("scripts/programs/stand-still.ts");
const ledgerCluster = programOf("ledger/print-ledger-cluster.ts");
const enginePackage = path.resolve("node_modules/@electric-sql/pglite");

/** Made once and kept: they depend on nothing but the engine, the programs that make them and the events. */
const kept = path.resolve("node_modules/.cache/receipts-database");

/**
 * Publishes PostgreSQL for the browser: the engine, its files and two ready clusters, an empty one and one with
 * the ledger that these events make, each gzipped, since few hosts compress such files, under names with the
 * digest of what is inside. `receipts:database-files` says where they are and how large. The engine's own
 * references to its files are taken out of the bundles, so that nothing is published twice.
 */
export function databaseFiles({ events }: { readonly events: string }): AstroIntegration {
  let made: Made | undefined;
  return {
    name: "database-files",
    hooks: {
      "astro:config:setup": async ({ command, config, addWatchFile, updateConfig }) => {
        if (command !== "build" && command !== "dev") return;
        addWatchFile(path.resolve(events));
        made = await make(events, `${config.base.replace(/\/*$/, "/")}database/`);
        const { files, folder } = made;
        const plugins = () => [
          fileList(files, events),
          withoutOwnFiles(),
          servedFrom(folder, config.base),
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
        await cp(made.folder, path.join(fileURLToPath(dir), "database"), { recursive: true });
      },
    },
  };
}

type Files = DatabaseFiles & { readonly ledger: DatabaseFile };

type Made = { readonly files: Files; readonly folder: string };

/** Returns the files and their folder, which is named after the digest of their sources. */
async function make(events: string, address: string): Promise<Made> {
  const parts = [
    path.join(enginePackage, "package.json"),
    emptyCluster,
    standStill,
    ...globSync("{ledger,formats}/**/*.ts").sort(),
    events,
    fileURLToPath(import.meta.url),
  ];
  const key = createHash("sha256").update(process.version);
  for (const part of parts) key.update(await readFile(part));
  const home = path.join(kept, key.digest("hex").slice(0, 16));
  const folder = path.join(home, "files");
  const list = path.join(home, "list.json");
  const stored = await readFile(list, "utf8").catch(() => undefined);
  const files: Files = JSON.parse(stored ?? (await makeIn(home, { list, events })));
  return { folder, files: withAddresses(files, address) };
}

/** Writes the files, and the list of them last: where that is, all is there. Answers with its text. */
async function makeIn(
  home: string,
  { list, events }: { readonly list: string; readonly events: string },
): Promise<string> {
  const folder = path.join(home, "files");
  await mkdir(folder, { recursive: true });
  const engine = await packed(folder, "engine.wasm", await engineFile("pglite.wasm"));
  const bundle = await packed(folder, "engine.data", await engineFile("pglite.data"));
  const cluster = await printedBy([emptyCluster]);
  const image = await packed(folder, "cluster.tar", cluster);
  const told = await printedBy(["--import", standStill, ledgerCluster, events], cluster);
  const ledger = await packed(folder, "ledger.tar", told);
  const files: Files = { engine, bundle, image, ledger };
  const text = JSON.stringify(files);
  await writeFile(`${list}.new`, text);
  await rename(`${list}.new`, list);
  return text;
}

function engineFile(name: string): Promise<Buffer> {
  return readFile(path.join(enginePackage, "dist", name));
}

/** Runs Node with these bytes as input, and returns its output. */
async function printedBy(program: readonly string[], given: Buffer = Buffer.of()): Promise<Buffer> {
  const running = promisify(execFile)(process.execPath, program, {
    encoding: "buffer",
    env: { TZ: "UTC" },
    maxBuffer: 64 * 1024 * 1024,
  });
  running.child.stdin?.end(given);
  return (await running).stdout;
}

/**
 * Writes a gzipped file, named after its content, since another processor may pack it into other bytes. The
 * name avoids `.gz`: some hosts declare such files as encoded, and browsers then inflate them.
 */
async function packed(folder: string, name: string, bytes: Buffer): Promise<DatabaseFile> {
  const small = await promisify(gzip)(bytes, { level: 9 });
  const digest = createHash("sha256").update(bytes).digest("hex").slice(0, 12);
  const address = `${name}-${digest}.packed`;
  await writeFile(path.join(folder, address), small);
  return { address, bytes: small.length, inflated: bytes.length };
}

function withAddresses({ engine, bundle, image, ledger }: Files, start: string): Files {
  const at = (file: DatabaseFile) => ({ ...file, address: `${start}${file.address}` });
  return { engine: at(engine), bundle: at(bundle), image: at(image), ledger: at(ledger) };
}

/** Provides the module `receipts:database-files`. */
function fileList({ ledger, ...files }: Files, events: string): Plugin {
  const resolved = `\0${moduleName}`;
  return {
    name: moduleName,
    resolveId: (id) => (id === moduleName ? resolved : undefined),
    load: (id) =>
      id === resolved
        ? `export const databaseFiles = ${JSON.stringify(files)};
           export const ledgerFiles = { ...databaseFiles, image: ${JSON.stringify(ledger)} };
           export const ledgerEvents = ${JSON.stringify(events)};`
        : undefined,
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
function servedFrom(folder: string, base: string): Plugin {
  const start = `${base.replace(/\/*$/, "/")}database/`;
  return {
    name: "database-files-in-dev",
    configureServer: ({ middlewares }) => {
      middlewares.use(async (request, response, next) => {
        const name = request.url?.startsWith(start) ? path.basename(request.url) : undefined;
        const bytes = name && (await readFile(path.join(folder, name)).catch(() => undefined));
        if (bytes) response.end(bytes);
        else next();
      });
    },
  };
}
