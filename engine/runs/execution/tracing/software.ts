import path from "node:path";
import type { Software } from "@receipts/formats/engine/sandboxes.ts";
import { isWithin } from "../../../paths/globs.ts";
import type { TracedAccesses } from "./footprint.ts";

/** The paths of library code. The group is the name by which a program loads the library. */
const libraryPaths = [
  /\/(?:site|dist)-packages\/(?:__pycache__\/)?(?!_)(\w+)(?:[/.].*)?\.(?:pyc?|so)$/,
  /.*\/node_modules\/((?:@[^/]+\/)?[^/.][^/]*)\/.*\.(?:[cm]?js|node)$/,
  /\/([\w.]+)\/R\/\1$/,
  /\/gems\/([\w-]+?)-\d[^/]*\/lib\//,
  /\/(?:site_|vendor_)?perl5?\/(?:[\d.]+\/)?([A-Z][\w/]*)\.pm$/,
];

const sharedLibraryPath = /\/(lib[^/]+?)\.so[.\d]*$/;

/** Returns the names of the installed programs and libraries that a command used, if it was traced. */
export function listSoftware({ accesses, readOnly }: TracedAccesses): Software | undefined {
  if (accesses === undefined) return undefined;
  const dependencies = [...accesses.project].filter(([name]) =>
    readOnly.some((directory) => isWithin(name, directory)),
  );
  const read = [...accesses.machine, ...dependencies].filter(([, { uses }]) => uses.has("read"));
  const findNames = (pattern: RegExp) =>
    read.flatMap(([file]) => pattern.exec(`/${file}`)?.[1] ?? []);
  const programs = read
    .filter(([, { uses }]) => uses.has("execute"))
    .map(([file]) => path.basename(file));
  return {
    programs: sortNames(programs),
    libraries: sortNames(libraryPaths.flatMap(findNames)),
    sharedLibraries: sortNames(findNames(sharedLibraryPath)),
  };
}

function sortNames(names: readonly string[]): string[] {
  return [...new Set(names)].sort();
}
