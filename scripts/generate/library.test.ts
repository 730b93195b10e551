import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { librarySources } from "../../solver/bosatsu/library/sources.ts";
import { renderLibrarySources, sourcesPath } from "./library.ts";

test("the Bosatsu library's sources.ts is up to date with scripts/generate/library.ts", () => {
  expect(readFileSync(sourcesPath, "utf8")).toBe(renderLibrarySources());
});

test("each embedded library source is identical to its file", () => {
  expect(librarySources.map((source) => source.path)).toContain("library/predef.bosatsu");
  for (const { path, text } of librarySources) {
    expect(text).toBe(readFileSync(join(sourcesPath, "../..", path), "utf8"));
  }
});
