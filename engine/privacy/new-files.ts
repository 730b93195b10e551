import { isWithheld, type Run } from "@receipts/formats/engine/manifest.ts";
import { isLibraryListName } from "@receipts/formats/engine/package-files.ts";
import { everyFile, matchesGlob } from "../paths/globs.ts";
import { getOutputPath } from "../paths/outputs.ts";
import { root } from "../project.ts";
import { formatAcceptCommand } from "./accept-command.ts";
import { findWithheldFiles } from "./withheld-files.ts";
import { hasPublishSetting } from "./withheld-inputs.ts";

// A private file may get any name, so a run that withholds one publishes no new file until its author says so.

type File = Pick<Run["materials"][number], "name" | "publish">;

/** Returns a run with its new inputs and outputs withheld, if its manifest `entry` withholds any. `runs` has that entry. */
export function withNewFilesWithheld(run: Run, entry: Run, runs: readonly Run[]): Run {
  return withNewOutputsWithheld(withNewInputsWithheld(run, entry, runs), entry, runs);
}

export function withNewOutputsWithheld(run: Run, entry: Run, runs: readonly Run[]): Run {
  const added = run.products.filter(createNewTest(entry.products)).filter((it) => !it.publish);
  if (added.length === 0) return run;
  const withheld = findWithheldFiles(runs, root).outputs.get(entry.id);
  if (!entry.products.some(({ name }) => withheld?.has(name))) return run;
  return { ...run, products: withhold(run.products, added) };
}

function withNewInputsWithheld(run: Run, entry: Run, runs: readonly Run[]): Run {
  const { globs = [] } = entry;
  // Every file is an input of such a run, and its glob has a rule of its own.
  if (globs.includes(everyFile)) return run;
  const known = listReadInputs(entry);
  const added = listReadInputs(run)
    .filter(createNewTest(known))
    .filter(({ from, publish }) => !from && !publish);
  if (added.length === 0) return run;
  const { inputs } = findWithheldFiles(runs, root);
  const withheld = known.filter(({ name }) => inputs.has(name));
  if (withheld.length === 0) return run;
  const matches = (glob: string, files: readonly File[]) =>
    files.some(({ name }) => matchesGlob(glob, name));
  const publicGlobs = globs.filter((glob) => matches(glob, known) && !matches(glob, withheld));
  const isUnused = createNewTest(runs.flatMap(({ materials }) => materials));
  const isDecided = (input: File) =>
    hasPublishSetting(input.name, runs) ||
    isLibraryListName(input.name) ||
    publicGlobs.some((glob) => matchesGlob(glob, input.name)) ||
    (!inputs.has(input.name) && !isUnused(input));
  const undecided = added.filter((input) => !isDecided(input));
  return { ...run, materials: withhold(run.materials, undecided) };
}

/** Returns a line for each withheld file of a run that its manifest `entry` does not have. */
export function formatNewWithheldFiles(run: Run, entry: Run): readonly string[] {
  const inputs = listNewWithheld(run.materials, entry.materials);
  return [
    ...inputs.map(({ name }) => formatNotice(run, "input", name)),
    ...formatNewWithheldOutputs(run, entry),
  ];
}

export function formatNewWithheldOutputs(run: Run, entry: Run): readonly string[] {
  return listNewWithheld(run.products, entry.products).map((output) =>
    formatNotice(run, "output", getOutputPath(run, output)),
  );
}

function formatNotice({ id }: Run, part: string, file: string): string {
  return `The new ${part} ${file} is withheld. To publish it: ${formatAcceptCommand(id, "--publish", file)}`;
}

function listNewWithheld(files: readonly File[], former: readonly File[]): readonly File[] {
  const isNew = createNewTest(former);
  return files.filter((file) => isWithheld(file) && isNew(file));
}

function listReadInputs({ materials, unread = [] }: Run): Run["materials"] {
  const names = new Set(unread);
  return materials.filter(({ name }) => !names.has(name));
}

function createNewTest(former: readonly File[]): (file: File) => boolean {
  const names = new Set(former.map(({ name }) => name));
  return ({ name }) => !names.has(name);
}

function withhold<Listed extends File>(files: readonly Listed[], chosen: readonly Listed[]) {
  return files.map((file): Listed => (chosen.includes(file) ? { ...file, publish: "name" } : file));
}
