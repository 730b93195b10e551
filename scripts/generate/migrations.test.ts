import { readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { migrationSources } from "../../ledger/migrations/sources.ts";
import { migrationSourcesPath, renderMigrationSources } from "./migrations.ts";

test("the migrations' sources.ts is up to date with scripts/generate/migrations.ts", () => {
  expect(readFileSync(migrationSourcesPath, "utf8")).toBe(renderMigrationSources());
});

test("every migration is embedded and is identical to its file", () => {
  const directory = dirname(migrationSourcesPath);
  const files = readdirSync(directory).filter((name) => name.endsWith(".sql"));
  expect(migrationSources.map(({ name }) => name)).toEqual(files.sort());
  for (const { name, text } of migrationSources) {
    expect(text).toBe(readFileSync(join(directory, name), "utf8"));
  }
});
