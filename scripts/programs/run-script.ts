import { createRequire } from "node:module";

// Importing a built-in module evaluates all of its lazy exports; requiring it does not.
const load = createRequire(import.meta.url);
const fs: typeof import("node:fs") = load("node:fs");
const modules: typeof import("node:module") = load("node:module");
const path: typeof import("node:path") = load("node:path");
const vm: typeof import("node:vm") = load("node:vm");
const zlib: typeof import("node:zlib") = load("node:zlib");

/**
 * Runs a CommonJS bundle with the bytecode that an earlier run of the same command saved in Node's compile cache
 * directory. Node's own caching is not enough, because it caches a module before running it, when V8 has compiled
 * hardly any of its functions.
 *
 * The file must be ASCII. Its name must contain a digest of its text, because V8 compares only the length of the
 * source to validate bytecode.
 */
export function runScript(specifier: string): void {
  const file = load.resolve(specifier);
  const [command = "", ...args] = process.argv.slice(2);
  const cacheDirectory = modules.getCompileCacheDir?.();
  // Source maps work only through Node's own loader.
  if (process.sourceMapsEnabled) {
    load(file);
    return;
  }
  const name = `${path.basename(file)}.${/^[a-z-]+$/.test(command) ? command : "other"}`;
  // Without a compile cache, `prepare-bytecode.ts` may have left bytecode beside the script.
  const cache = cacheDirectory === undefined ? `${file}.bytecode` : path.join(cacheDirectory, name);
  const source = `(function (require, __filename) {${fs.readFileSync(file, "latin1")}\n})`;
  const script = new vm.Script(source, { filename: file, cachedData: readBytecode(cache) });
  if (
    cacheDirectory !== undefined &&
    script.cachedDataRejected !== false &&
    !args.includes("--help")
  ) {
    process.once("exit", (status) => {
      // Exit codes of 2 and above mean that the command could not run, so too little was compiled to be worth caching.
      if (status < 2) writeBytecode(cache, script.createCachedData());
    });
  }
  script.runInThisContext()(load, file);
}

/** Returns undefined for a missing or damaged file. V8 has no checksum and may crash on damaged bytecode. */
function readBytecode(file: string): Buffer | undefined {
  try {
    const stored = fs.readFileSync(file);
    const bytecode = stored.subarray(0, -4);
    return zlib.crc32(bytecode) === stored.readUInt32LE(bytecode.length) ? bytecode : undefined;
  } catch {
    return undefined;
  }
}

function writeBytecode(file: string, bytecode: Buffer): void {
  const stored = Buffer.concat([bytecode], bytecode.length + 4);
  stored.writeUInt32LE(zlib.crc32(bytecode), bytecode.length);
  try {
    fs.writeFileSync(file, stored);
  } catch {
    // The cache is optional, so a full or read-only disk must not fail the command.
  }
}
