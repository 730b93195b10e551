import path from "node:path";
import { isWithin } from "../paths/globs.ts";
import type { Observation } from "../runs/discovery/observe.ts";

/**
 * Returns the project's directories of libraries and tools that the kept execution needs. The command listed or
 * entered those in `used`, and saw only the names of those in `named`. Without a trace, it may have used any.
 */
export function planLibraries({ accesses, copy, readOnly }: Observation) {
  // The other directories that are shown in place contain inputs.
  const all = readOnly.filter(
    (name) => copy.libraries.includes(name) || !copy.readOnly.includes(name),
  );
  if (accesses === undefined) return { used: all, named: [] };
  const found = [...accesses.project].filter(
    ([, { uses }]) => uses.size > 1 || !uses.has("absent"),
  );
  const isUsed = (library: string) =>
    found.some(([name, { uses }]) =>
      name === library ? uses.has("list") || uses.has("read") : isWithin(name, library),
    );
  const isNamed = (library: string) =>
    accesses.project.has(library) ||
    accesses.project.get(path.posix.dirname(library))?.uses.has("list");
  const used = all.filter(isUsed);
  return { used, named: all.filter((name) => !used.includes(name) && isNamed(name)) };
}
