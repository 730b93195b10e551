import { readFileSync } from "node:fs";
import { type DiskCache, openDiskCache } from "@receipts/disk/cache.ts";

const cache = openDiskCache("node_modules/.cache/receipts");
const lockFile = readFileSync("package-lock.json");

/** Caches files that are slow to generate, for as long as their inputs and the installed packages stay the same. */
export const cached: DiskCache = (inputs, generate) => cache([lockFile, ...inputs], generate);
