import { isWithheld, type Run } from "@receipts/formats/engine/manifest.ts";
import { findPrivateFiles } from "../../privacy/private-files.ts";
import { hasPublishSetting } from "../../privacy/withheld-inputs.ts";
import { manifestPath, root } from "../../project.ts";
import { UnusableFileError } from "../../unusable-file.ts";
import { getRunOptions } from "../manifest/run-options.ts";
import { everyFile, matchesGlob } from "./globs.ts";
import type { ProjectView } from "./project-view.ts";
import { withCallerValue } from "./variables.ts";

type Input = Run["materials"][number];

/**
 * Returns an observed run with the inputs that its entry describes today: new matches of its globs, files that are no
 * longer absent, the runs that now write an input, and the caller's variables. A missing input is dropped, unless it
 * is withheld: that setting must not get lost. Executes nothing. `runs` are all runs of the manifest.
 */
export function withCurrentInputs(run: Run, view: ProjectView, runs: readonly Run[]): Run {
  if (!getRunOptions(run).isTraced) return run;
  const { globs = [], absent, environment } = run;
  const exists = (name: string) =>
    view.getKind(name) === "file" || view.getWriters(name).length > 0;
  const retained = run.materials.filter((input) => exists(input.name) || isWithheld(input));
  const appeared = (absent ?? []).filter((name) => view.getKind(name) === "file");
  const current = {
    ...run,
    materials: retained,
    ...(absent && { absent: absent.filter((name) => !appeared.includes(name)) }),
    ...(environment && {
      environment: environment.map((variable) => withCallerValue(variable, process.env)),
    }),
  };
  return withInputs(current, [...globs.flatMap(view.findMatches), ...appeared], { view, runs });
}

/**
 * Adds inputs to a run, and links every input to the run that writes it. A new input is withheld if it is private, or
 * if it matches the same glob as a withheld one. Throws `UnusableFileError` if several runs write an input.
 */
export function withInputs(
  run: Run,
  names: readonly string[],
  { view, runs }: { readonly view: ProjectView; readonly runs: readonly Run[] },
): Run {
  const known = new Set(run.materials.map(({ name }) => name));
  const added = [...new Set(names)].filter((name) => !known.has(name));
  const linked = [...run.materials, ...added.map((name) => ({ name }))].map((input) =>
    withProducer(input, run, view),
  );
  const wasOutput = run.materials.flatMap(({ name, from }) => (from === undefined ? [] : [name]));
  const unset = linked.filter(
    ({ name, from, publish }) =>
      from === undefined && publish === undefined && (!known.has(name) || wasOutput.includes(name)),
  );
  const undecided = unset.map(({ name }) => name).filter((name) => !hasPublishSetting(name, runs));
  const hidden = findPrivateFiles(undecided, root);
  const materials = linked.map((input): Input => {
    if (!undecided.includes(input.name)) return input;
    const publish = hidden.has(input.name) ? "name" : getGlobSetting(input.name, run);
    return publish === undefined ? input : { ...input, publish };
  });
  if (added.length > 0) materials.sort((left, right) => (left.name < right.name ? -1 : 1));
  return { ...run, materials };
}

function withProducer({ from, ...input }: Input, { id }: Run, view: ProjectView): Input {
  const writers = view.getWriters(input.name);
  if (from !== undefined && writers.includes(from)) return { ...input, from };
  if (writers.length > 1) {
    throw new UnusableFileError(
      `${manifestPath}: ${id} reads ${input.name}, which ${writers.join(" and ")} write. Give their outputs different names, or set "from" on the input.`,
    );
  }
  return writers[0] === undefined ? input : { ...input, from: writers[0] };
}

function getGlobSetting(name: string, { globs = [], materials }: Run): Input["publish"] {
  const shared = globs.filter((glob) => glob !== everyFile && matchesGlob(glob, name));
  const settings = materials
    .filter((input) => isWithheld(input) && shared.some((glob) => matchesGlob(glob, input.name)))
    .map(({ publish }) => publish);
  return settings.includes("name") ? "name" : settings[0];
}
