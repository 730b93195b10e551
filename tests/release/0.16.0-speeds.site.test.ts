import { expect, test } from "vitest";
import { readSiteFile } from "./support.ts";

test.for([
  ["admission", "One caller", "Plain SQL", "通常のSQL"],
  ["admission", "A hot account, 16 callers or more", "yichus", "yichus"],
  ["others", "evenly's add, against pgledger's transfer", "pgledger", "pgledger"],
] as const)(
  "the published speed.json names the faster side in %s for %s, and its ratio is that side's lead",
  ([list, en, faster, fasterJa]) => {
    const rows: { readonly ratio: string }[] = JSON.parse(
      readSiteFile("artifacts/speed/summary/speed.json").toString(),
    )[list];
    expect(rows).toContainEqual(expect.objectContaining({ en, faster, fasterJa }));
    const ends = rows.flatMap(({ ratio }) => ratio.split("–").map(Number));
    expect(ends.filter((end) => !(end >= 1))).toEqual([]);
  },
);
