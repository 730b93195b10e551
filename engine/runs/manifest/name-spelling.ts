// A name such as `café` has a composed (NFC) and a decomposed spelling. A directory on macOS can have either, and git
// commits the composed one there. So the manifest records composed names, and a run in memory has those of this machine.
// macOS also ignores letter case, so an input that was renamed by case would keep a name that a deploy cannot open.
import { existsSync, readdirSync } from "node:fs";
import path from "node:path";
import { isWithheld, type Manifest, type Run } from "@receipts/formats/engine/manifest.ts";
import { getOutputPath } from "../../paths/outputs.ts";
import { inRoot } from "../../project.ts";

type Speller = (name: string) => string;

type Input = Run["materials"][number];

/** By run ID: its directory, and the composed paths of its outputs. */
type Writers = ReadonlyMap<string, { directory: string; outputs: ReadonlySet<string> }>;

/** The paths that a command finds in the project. */
const foundLists = ["globs", "directories", "dependencies", "modifiedInputs", "unread"] as const;

/** The paths whose letter case only the command decides. */
const ownLists = ["absent", "temporary"] as const;

/** Spells the names of inputs and directories as the project's directories do. */
export function withLocalNames(manifest: Manifest): Manifest {
  const { spellForm, spellCase } = createLocalSpellers();
  const writers = indexWriters(manifest);
  const runs = manifest.runs.map((run) =>
    // The inputs of a historical run may be gone, and its seal has their old names.
    withSpelling(run, writers, run.recorded?.historical ? spellForm : spellCase, spellForm),
  );
  return { ...manifest, runs };
}

/** Composes those names, except one whose composed form does not lead back to it, as when it is another file's. */
export function withComposedNames(manifest: Manifest): Manifest {
  const { spellForm } = createLocalSpellers();
  const compose = (name: string) =>
    spellForm(name.normalize()) === name ? name.normalize() : name;
  const writers = indexWriters(manifest);
  const runs = manifest.runs.map((run) => withSpelling(run, writers, compose, compose));
  return { ...manifest, runs };
}

/** `spellForm` finds a name's Unicode form. `spellCase` also finds its letter case, if the file system ignores that. */
function createLocalSpellers(): Record<"spellForm" | "spellCase", Speller> {
  const listings = new Map<string, ReadonlySet<string>>();
  const findEntry = (directory: string, part: string, mayFold: boolean) => {
    if (!mayFold && /^\p{ASCII}*$/u.test(part)) return part;
    const entries = listings.get(directory) ?? new Set(listEntries(directory));
    listings.set(directory, entries);
    if (entries.has(part)) return part;
    const ignoresCase = mayFold && existsSync(inRoot(directory, part));
    const toKey = (name: string) => (ignoresCase ? name.toLowerCase() : name).normalize();
    return [...entries].find((entry) => toKey(entry) === toKey(part)) ?? part;
  };
  const createSpeller = (mayFold: boolean) => (name: string) =>
    name
      .split("/")
      .reduce((above, part) => path.posix.join(above, findEntry(above, part, mayFold)), ".");
  return { spellForm: createSpeller(false), spellCase: createSpeller(true) };
}

function listEntries(directory: string): readonly string[] {
  try {
    return readdirSync(inRoot(directory)).sort();
  } catch {
    return [];
  }
}

function indexWriters({ runs }: Manifest): Writers {
  return new Map(
    runs.map((run) => {
      const outputs = new Set(run.products.map((it) => getOutputPath(run, it).normalize()));
      return [run.id, { directory: run.directory, outputs }];
    }),
  );
}

function withSpelling(run: Run, writers: Writers, spell: Speller, spellOwn: Speller): Run {
  // The name of an output is the one that its command writes, so only the run's directory can be spelled otherwise.
  const spellInput = ({ name, from }: Input) => {
    const writer = from === undefined ? undefined : writers.get(from);
    if (!writer?.outputs.has(name.normalize())) return spell(name);
    const { directory } = writer;
    return name.startsWith(`${directory}/`)
      ? spell(directory) + name.slice(directory.length)
      : name;
  };
  const materials = respellInputs(run.materials, spellInput);
  const links = run.links?.map(({ name, target }) => ({
    name: spell(name),
    target: spell(target),
  }));
  const result = { ...run, directory: spell(run.directory), materials, ...(links && { links }) };
  for (const key of [...foundLists, ...ownLists]) {
    const names = run[key]?.map(ownLists.some((own) => own === key) ? spellOwn : spell);
    if (names !== undefined) result[key] = [...new Set(names)];
  }
  return result;
}

/** A manifest of an earlier release may have two names of one file. It stays withheld if either is. */
function respellInputs(inputs: readonly Input[], spell: (input: Input) => string): Input[] {
  const byName = new Map<string, Input>();
  for (const input of inputs) {
    const name = spell(input);
    const other = byName.get(name);
    if (other === undefined || !isWithheld(other)) byName.set(name, { ...input, name });
  }
  return [...byName.values()];
}
