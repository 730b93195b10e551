import { existsSync } from "node:fs";
import { isWithheld, type Run, type RunOutput } from "@receipts/formats/engine/manifest.ts";
import { getRunPolicy } from "@receipts/formats/engine/run-policy.ts";
import { findProjectBoundary, isInWorkingTree, listResolvedPaths } from "../../git/repositories.ts";
import { findIgnoreRules, unknown } from "../../git/rules.ts";
import { findTrackedFiles } from "../../git/tracked-files.ts";
import { getOutputPath } from "../../paths/outputs.ts";
import { resolveRealPath } from "../../paths/real-path.ts";
import { root } from "../../project.ts";

// An output's place is the path in the project to which its command writes it, and from which a page shows it.

export type Place = {
  readonly realPath: string;
  /** `outside`: behind a link that leaves the working tree. `unknown`: git cannot say. */
  readonly state: "tracked" | "sparse" | "ignored" | "untracked" | "outside" | "unknown";
  /** The IDs of the runs that write to it, under any name. */
  readonly writers: readonly string[];
};

/** The places by their paths in the project. */
export type Places = ReadonlyMap<string, Place>;

/**
 * Returns the places of the outputs of all runs. If git cannot read the repository, each existing copy that is not known
 * to be ignored counts as tracked.
 */
export function findPlaces(runs: readonly Run[]): Places {
  const top = resolveRealPath(root);
  const outputs = runs.flatMap((run) =>
    run.products.map((output) => {
      const file = getOutputPath(run, output);
      return { id: run.id, file, realPath: listResolvedPaths(file, top).at(-1) ?? "" };
    }),
  );
  if (outputs.length === 0) return new Map();
  const writers = new Map<string, readonly string[]>();
  for (const { id, realPath } of outputs)
    writers.set(realPath, [...new Set([...(writers.get(realPath) ?? []), id])]);
  const boundary = findProjectBoundary(top);
  const inside = [...writers.keys()].filter((file) => isInWorkingTree(file, boundary));
  const states = findTrackedFiles(inside);
  const rules = findIgnoreRules(
    inside.filter((file) => states.get(file) !== "tracked"),
    top,
  );
  const getState = (file: string): Place["state"] => {
    if (!isInWorkingTree(file, boundary)) return "outside";
    const [state, rule] = [states.get(file), rules.get(file)];
    if (state === "tracked" || state === "sparse") return state;
    if (typeof rule === "string") return "ignored";
    if (state === "unknown") return existsSync(file) ? "tracked" : "unknown";
    return rule === unknown ? "unknown" : "untracked";
  };
  return new Map(
    outputs.map(({ file, realPath }) => [
      file,
      { realPath, state: getState(realPath), writers: writers.get(realPath) ?? [] },
    ]),
  );
}

/** Returns a function that finds the places of all runs. It asks git at most once. */
export function createPlaceFinder(runs: readonly Run[]): () => Places {
  let places: Places | undefined;
  return () => {
    places ??= findPlaces(runs);
    return places;
  };
}

/** Returns whether several runs write a file that git does not track, which is then neither written nor checked. */
export function isShared({ state, writers }: Place): boolean {
  return state !== "tracked" && writers.length > 1;
}

/** Returns why receipts never writes an output to its place, if there is a reason. */
export function findWriteBan(run: Run, output: RunOutput, { state }: Place): string | undefined {
  if (state === "outside") return "it is behind a link that leaves the repository";
  const isExposed = getRunPolicy(run).updatesAllCopies && isWithheld(output) && state !== "ignored";
  return isExposed ? "it is withheld, and git does not ignore it" : undefined;
}
