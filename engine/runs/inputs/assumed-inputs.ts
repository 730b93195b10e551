import type { Run } from "@receipts/formats/engine/manifest.ts";
import { isPackageFileName } from "@receipts/formats/engine/package-files.ts";
import { getRunPolicy } from "@receipts/formats/engine/run-policy.ts";
import { everyFile, matchesGlob } from "../../paths/globs.ts";
import { type Link, withLinks } from "./links.ts";

// If `add` cannot find a command's inputs, it assumes that it reads every file. A change in one of them is then a reason
// to execute the run, but only its outputs decide the verdict. The same holds for Node's package files, which change
// with every version and dependency, and for the files that an untraced command may only have examined.

type Input = Run["materials"][number];

/** Returns whether an input is a package file or an examined one, whose change alone does not fail a run. */
export function isIncidentalInput(run: Run, input: Input): boolean {
  const isPackageFile = run.observed && input.from === undefined && isPackageFileName(input.name);
  return isPackageFile || isExaminedInput(run, input);
}

/** Returns whether a run that was added without a tracer has an input that it is not known to read. */
export function isExaminedInput(run: Run, { name }: Input): boolean {
  return getRunPolicy(run).prefersReadFiles && (run.unread?.includes(name) ?? false);
}

/** Returns whether a run's inputs are all files of the project, most of which it never reads. */
export function hasAssumedInputs({ globs = [] }: Run): boolean {
  return globs.includes(everyFile);
}

/**
 * Returns the inputs that a run has only because a glob matches them: all assumed ones, and the matches that its
 * manifest entry does not list yet. Any of them may be a new output that the author has built in the project.
 */
export function listGuessedInputs(run: Run, runs: readonly Run[]): ReadonlySet<string> {
  const entry = runs.find(({ id }) => id === run.id) ?? run;
  const listed = new Set(entry.materials.map(({ name }) => name));
  const isGuessed = (name: string) =>
    hasAssumedInputs(run) ||
    (!listed.has(name) && (run.globs ?? []).some((glob) => matchesGlob(glob, name)));
  const inputs = run.materials.filter(({ name, from }) => from === undefined && isGuessed(name));
  return new Set(inputs.map(({ name }) => name));
}

/** Returns a run with the incidental inputs of another version of it and the links to them, or with all inputs and links if they are assumed. */
export function withAssumedInputs(run: Run, { materials, links }: Run): Run {
  const { links: ownLinks = [], ...rest } = run;
  if (!hasAssumedInputs(run)) {
    const others = new Map(materials.map((input) => [input.name, input]));
    const inputs = run.materials
      .filter((input) => others.has(input.name) || !isExaminedInput(run, input))
      .map((input) => {
        const other = isIncidentalInput(run, input) ? others.get(input.name) : undefined;
        return other?.digest ? { ...input, digest: other.digest, bytes: other.bytes } : input;
      });
    // `run` may be the version in which an examined file is deleted.
    const own = new Set(inputs.map(({ name }) => name));
    for (const [at, input] of materials.entries())
      if (!own.has(input.name) && isExaminedInput(run, input)) inputs.splice(at, 0, input);
    const isExamined = ({ target }: Link) => isExaminedInput(run, { name: target });
    return withLinks({ ...rest, materials: inputs }, [
      ...ownLinks.filter((link) => !isExamined(link)),
      ...(links ?? []).filter(isExamined),
    ]);
  }
  return { ...rest, materials, ...(links && { links }) };
}
