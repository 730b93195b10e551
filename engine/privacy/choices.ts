import { CannotRunError } from "@receipts/command-line/context.ts";
import type { Run, RunOutput } from "@receipts/formats/engine/manifest.ts";
import { getOutputPath } from "../paths/outputs.ts";
import { root } from "../project.ts";
import { findPrivateFiles } from "./private-files.ts";
import { findWithheldFiles } from "./withheld-files.ts";
import { hasPublishSetting } from "./withheld-inputs.ts";

// Records in the manifest what is published and what is withheld.

/** The files that the user chose to publish or to withhold, as paths in the project. */
export type FileChoices = {
  readonly publish: readonly string[];
  readonly withhold: readonly string[];
};

/**
 * Records the user's choices in a new run. Private inputs are recorded as withheld too, so that they stay private in a
 * build that has neither the ignore files nor the links. `others` are the existing runs, whose choices are kept.
 */
export function withNewRunChoices(run: Run, choices: FileChoices, others: readonly Run[]): Run {
  const unset = run.materials.filter(({ name, from }) => !from && !hasPublishSetting(name, others));
  const hidden = findPrivateFiles(
    unset.map(({ name }) => name),
    root,
  );
  const materials = run.materials.map((input) =>
    withSetting(input, hidden.has(input.name) ? "name" : undefined),
  );
  return withChoices({ ...run, materials, ignoredOutputs: "withhold" }, choices);
}

/**
 * Records the user's choices in all runs, and the outputs that are withheld by default in the `executed` ones, because
 * a clone must know that `accepted/` lacks them. Throws `CannotRunError` if a choice cannot be recorded.
 */
export function withAcceptedChoices(
  runs: readonly Run[],
  choices: FileChoices,
  executed: ReadonlySet<string>,
): readonly Run[] {
  for (const file of [...choices.publish, ...choices.withhold]) checkChoice(file, runs, executed);
  const chosen = runs.map((run) => withChoices(run, choices));
  const { outputs } = findWithheldFiles(chosen, root);
  return chosen.map((run) => {
    const withheld = executed.has(run.id) ? outputs.get(run.id) : undefined;
    const products = run.products.map((it) =>
      withSetting(it, it.publish ?? withheld?.get(it.name)?.part),
    );
    return { ...run, products };
  });
}

function checkChoice(file: string, runs: readonly Run[], executed: ReadonlySet<string>): void {
  const writers = runs.filter((run) => run.products.some((it) => getOutputPath(run, it) === file));
  const skipped = writers.find(({ id }) => !executed.has(id));
  if (skipped !== undefined) {
    throw new CannotRunError(
      `accept: ${file} is an output of ${skipped.id}, which was not selected, failed or cannot execute here. Accept that run with the same flag. Nothing was accepted.`,
    );
  }
  if (writers.length > 0 || runs.some((run) => run.materials.some(({ name }) => name === file)))
    return;
  throw new CannotRunError(
    `accept: no run reads or writes ${file}. Pass --publish and --withhold the path of an input or output. Nothing was accepted.`,
  );
}

function withChoices(run: Run, { publish, withhold }: FileChoices): Run {
  const choose = (file: string) => {
    if (withhold.includes(file)) return "name";
    return publish.includes(file) ? "content" : undefined;
  };
  return {
    ...run,
    materials: run.materials.map((input) => withSetting(input, choose(input.name))),
    products: run.products.map((it) => withSetting(it, choose(getOutputPath(run, it)))),
  };
}

function withSetting<File extends Pick<RunOutput, "name" | "publish">>(
  file: File,
  publish: RunOutput["publish"],
): File {
  return publish === undefined ? file : { ...file, publish };
}
