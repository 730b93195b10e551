// A name such as `café` has a composed (NFC) and a decomposed spelling. A directory on macOS can have either, and git
// commits the composed one there. So the manifest records composed names, and a run in memory has those of this machine.
import { readdirSync } from "node:fs";
import path from "node:path";
import type { Manifest, Run } from "@receipts/formats/engine/manifest.ts";
import { inRoot } from "../../project.ts";

type Speller = (name: string) => string;

const pathLists = [
  "globs",
  "directories",
  "absent",
  "dependencies",
  "temporary",
  "modifiedInputs",
] as const;

/** Spells the names of inputs and directories as the project's directories do. */
export function withLocalNames(manifest: Manifest): Manifest {
  return withSpelling(manifest, createLocalSpeller());
}

/** Composes those names, except one whose composed form does not lead back to it, as when it is another file's. */
export function withComposedNames(manifest: Manifest): Manifest {
  const toLocal = createLocalSpeller();
  return withSpelling(manifest, (name) =>
    toLocal(name.normalize()) === name ? name.normalize() : name,
  );
}

function createLocalSpeller(): Speller {
  const listings = new Map<string, readonly string[]>();
  const findEntry = (directory: string, part: string) => {
    if (/^\p{ASCII}*$/u.test(part)) return part;
    const entries = listings.get(directory) ?? listEntries(directory);
    listings.set(directory, entries);
    if (entries.includes(part)) return part;
    return entries.find((entry) => entry.normalize() === part.normalize()) ?? part;
  };
  return (name) =>
    name.split("/").reduce((above, part) => path.posix.join(above, findEntry(above, part)), ".");
}

function listEntries(directory: string): readonly string[] {
  try {
    return readdirSync(inRoot(directory)).sort();
  } catch {
    return [];
  }
}

function withSpelling(manifest: Manifest, spell: Speller): Manifest {
  // The name of an output is the one that its command writes, so only the run's directory can be spelled otherwise.
  const spellInput = ({ name, from }: Run["materials"][number]) => {
    if (from === undefined) return spell(name);
    const directory = manifest.runs.find(({ id }) => id === from)?.directory ?? ".";
    return name.startsWith(`${directory}/`)
      ? spell(directory) + name.slice(directory.length)
      : name;
  };
  const runs = manifest.runs.map((run) => {
    const materials = run.materials.map((input) => ({ ...input, name: spellInput(input) }));
    const links = run.links?.map(({ name, target }) => ({
      name: spell(name),
      target: spell(target),
    }));
    const result = { ...run, directory: spell(run.directory), materials, ...(links && { links }) };
    for (const key of pathLists) {
      const names = run[key];
      if (names !== undefined) result[key] = names.map(spell);
    }
    return result;
  });
  return { ...manifest, runs };
}
