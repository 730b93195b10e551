import { existsSync, readFileSync } from "node:fs";
import path from "node:path";
import { inRoot } from "../common/paths.ts";
import { isNightly } from "./test-files.ts";

const nightlyModule = "tests/support/nightly.ts";
const relativeImportPattern = /^(?:import|export|\}) (?:.* )?(?:from )?"(\.\.?\/[^"]+\.ts)";$/gm;

/** Returns the nightly files, and the files that can have nightly rows: those that import `nightly.ts`, directly or not. */
export function selectNightlyTests(files: readonly string[]): readonly string[] {
  const importers = mapImporters(files);
  const dependents = new Set([nightlyModule]);
  // A loop over a set also visits the members that it adds.
  for (const file of dependents)
    for (const importer of importers.get(file) ?? []) dependents.add(importer);
  return files.filter((file) => isNightly(file) || dependents.has(file));
}

/** Maps each module that these files load to the modules that import it. */
function mapImporters(files: readonly string[]): ReadonlyMap<string, readonly string[]> {
  const importers = new Map<string, string[]>();
  const modules = new Set(files);
  for (const file of modules)
    for (const imported of listImports(file)) {
      modules.add(imported);
      importers.set(imported, [...(importers.get(imported) ?? []), file]);
    }
  return importers;
}

function listImports(file: string): readonly string[] {
  const matches = readFileSync(inRoot(file), "utf8").matchAll(relativeImportPattern);
  // A test may hold the source of another project, whose imports lead nowhere here.
  return [...matches]
    .map(([, specifier = ""]) => path.posix.join(path.posix.dirname(file), specifier))
    .filter((imported) => existsSync(inRoot(imported)));
}
