import { readFileSync } from "node:fs";
import { type Cache, cacheIn } from "@receipts/disk/cache.ts";

const cache = cacheIn("node_modules/.cache/receipts");
const lockFile = readFileSync("package-lock.json");

/** Keeps files that are slow to make, for as long as their inputs and the installed packages stay the same. */
export const cached: Cache = (inputs, make) => cache([lockFile, ...inputs], make);
