import { expect, test } from "vitest";
import { manifestRows } from "./manifest.ts";

test.for([
  ["materials", undefined],
  ["materials", "digest"],
  ["products", undefined],
  ["byproducts", undefined],
] as const)(
  "a run is malformed if its %s have a keyed digest, with the setting %s",
  ([list, publish]) => {
    const countRuns = (key?: string) => {
      const file = { name: "stdout", digest: { sha256: "1".repeat(64), key }, publish };
      const run = {
        id: "a",
        exitCode: 0,
        materials: [],
        products: [],
        byproducts: [],
        [list]: [file],
      };
      const manifest = { schema: "receipts.manifest/8", runs: [run] };
      return manifestRows(Buffer.from(JSON.stringify(manifest))).length;
    };
    expect([countRuns(), countRuns("0".repeat(32))]).toEqual([1, 0]);
  },
);
