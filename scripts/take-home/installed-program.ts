import { existsSync, readFileSync, realpathSync } from "node:fs";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { printLine } from "@receipts/command-line/terminal.ts";
import { isDownloadable } from "@receipts/formats/site/downloads.ts";
import { splitSearchPath } from "receipts/runs/programs/index.ts";
import { hashFiles, type ProgramBuild } from "./program-build.ts";

/** The directory of the unpacked archive, into whose script this module is bundled. */
export const archiveDirectory = path.dirname(fileURLToPath(import.meta.url));

/** Finds a program beside this package, where npx puts it, or on the search path. */
export function findProgram(name: string, packageName = name): string | undefined {
  const entryPoint = path.join(packageName, "bin", `${name}.mjs`);
  return [
    path.join(archiveDirectory, "..", entryPoint),
    ...splitSearchPath().flatMap((searchDirectory) => [
      path.join(searchDirectory, "node_modules", entryPoint),
      ...[path.join(searchDirectory, name)].filter(existsSync).map((file) => realpathSync(file)),
    ]),
  ].find((file) => file.endsWith(".mjs") && existsSync(file));
}

/** Finds one of this repository's programs. Those without a package of their own are in `site-audit`. */
export function findSiteProgram(name: string): string | undefined {
  return findProgram(name, isDownloadable(name) ? name : "site-audit");
}

/**
 * Prints a notice if the installed program is not the build that produced the published outputs. Only a program with a
 * package of its own has a recorded build.
 */
export function warnIfBuildDiffers(name: string, program: string): void {
  if (!isDownloadable(name)) return;
  const publishedBuild: ProgramBuild = JSON.parse(
    readFileSync(path.join(archiveDirectory, "program.json"), "utf8"),
  );
  const installedDigest = hashFiles(publishedBuild.files, (file) =>
    readIfExists(path.join(program, "..", file)),
  );
  if (installedDigest === publishedBuild.sha256) return;
  printLine(`The program differs: ${program} is not the ${name} build that produced this archive.`);
  printLine(`  published  ${publishedBuild.sha256}`);
  printLine(`  here       ${installedDigest}`);
  printLine(
    "Its outputs may differ too. Download the archive and the program from the same deploy.",
  );
}

export function readIfExists(file: string): Buffer | undefined {
  return existsSync(file) ? readFileSync(file) : undefined;
}
