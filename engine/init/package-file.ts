import { existsSync, readFileSync } from "node:fs";
import path from "node:path";
import { parsePlainJson } from "@receipts/formats/json/plain-json.ts";
import { parseWith } from "@receipts/formats/json/schema-problems.ts";
import { getErrorMessage } from "@receipts/formats/text/error-message.ts";
import * as z from "zod";
import { UnusableFileError } from "../unusable-file.ts";

const table = z.record(z.string(), z.unknown()).optional();
const packageSchema = z.looseObject({
  scripts: table,
  dependencies: table,
  devDependencies: table,
});

export type PackageFile = z.infer<typeof packageSchema>;

/** The registry's packages of these names are not ours, so ours are only ever installed from archives. */
export const ownPackages = ["receipts", "@receipts/astro"] as const;

/** Reads a directory's package.json. A missing file counts as empty. Throws `UnusableFileError`. */
export function readPackageFile(directory: string): PackageFile {
  const file = path.join(directory, "package.json");
  if (!existsSync(file)) return {};
  try {
    // Like npm, the decoder skips a byte order mark.
    return parseWith(packageSchema, parsePlainJson(new TextDecoder().decode(readFileSync(file))));
  } catch (error) {
    throw new UnusableFileError(
      `package.json: ${getErrorMessage(error)}. Save it as valid JSON in UTF-8. Nothing was written.`,
    );
  }
}

export function getDependencies({
  dependencies,
  devDependencies,
}: PackageFile): Readonly<Record<string, unknown>> {
  return { ...dependencies, ...devDependencies };
}

/** Returns the archive from which a dependency is installed, relative to package.json. */
export function findArchive(packageFile: PackageFile, name: string): string | undefined {
  // Yarn writes a path without `file:`.
  return /^(?:file:|(?=\.{0,2}\/))(.+\.tgz)$/.exec(String(getDependencies(packageFile)[name]))?.[1];
}
