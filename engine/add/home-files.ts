import { existsSync, statSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { isWithin } from "../paths/globs.ts";
import { quoteEnd } from "../results/output-end.ts";
import { CannotRecordError, type Observation } from "../runs/discovery/observe.ts";
import { findResultDifferences } from "../runs/discovery/results.ts";
import type { Executor } from "../runs/execution/executor.ts";
import { isKeptFromHome } from "../runs/execution/home-directory.ts";
import type { Accesses } from "../runs/execution/tracing/accesses.ts";
import { getDependencyPath } from "../runs/inputs/dependencies.ts";
import { describeOutsideFiles } from "./likely-cause.ts";

// A post's code never has the user's home directory, so no difference in isolation shows that it needs a file there.

/** A path in a run's own home directory, as an error message quotes it. */
const quotedPath = /(?:\/receipts(?:-[\da-f]+)?\/home|~)\/([^\s"'`:,)]+)/g;

const emptyHomeNote = "A post's code has an empty home directory.";

const readOnlyNote =
  "A post's code cannot change your home directory or its libraries. Install a library in your shell or in a `network` block, and write other files into a temporary directory.";

/** Returns a hint for a failed execution that has missed, or could not change, files of the user's home directory. */
export function formatHomeHint(run: Run, observation: Observation): string | undefined {
  const output = `${quoteEnd(observation.stdout)}\n${quoteEnd(observation.stderr)}`;
  if (/read-only file system/i.test(output) && isKeptFromHome(run)) return readOnlyNote;
  const missed = listMissedPaths(run, observation);
  const data = missed.filter((name) => isData(name, observation));
  const names = data.length > 0 ? data : missed.filter(isFile);
  if (names.length === 0) return undefined;
  return `${emptyHomeNote} It looked for ${describeOutsideFiles(run, names)}`;
}

/**
 * Checks an execution that has succeeded without such files, as `cat ~/rides.csv | wc -l` does. Throws `CannotRecordError`
 * if they would change its result, and returns a warning for directories, which may be too large to try.
 */
export async function checkHomeFiles(
  run: Run,
  observation: Observation,
  executor: Executor,
): Promise<readonly string[]> {
  const missed = listMissedPaths(run, observation).filter((name) => isData(name, observation));
  const homeFiles = missed.filter(isFile);
  if (homeFiles.length > 0) {
    const other = await executor.executeInCopy({ ...observation.copy, homeFiles }, run, {});
    // The outputs of a recorded run are compared too, because this is its only check.
    const { recorded: _, ...compared } = run;
    if (findResultDifferences(compared, observation, other).length > 0)
      throw new CannotRecordError(
        `the code reads ${describeOutsideFiles(run, homeFiles)} ${emptyHomeNote}`,
      );
  }
  const directories = missed.filter((name) => !isFile(name));
  if (directories.length === 0) return [];
  return [
    `warning: ${run.id} did not find ${directories.join(", ")}. ${emptyHomeNote} Copy the files that it needs into the project.`,
  ];
}

/** Returns the paths, such as `~/rides.csv`, that the user has and the code did not find. */
function listMissedPaths(
  run: Run,
  { accesses, stdout, stderr, copy }: Observation,
): readonly string[] {
  if (!isKeptFromHome(run)) return [];
  const names = accesses
    ? listAbsentPaths(accesses)
    : [...`${quoteEnd(stdout)}\n${quoteEnd(stderr)}`.matchAll(quotedPath)].map(([, name = ""]) =>
        path.normalize(name),
      );
  return [...new Set(names)]
    .filter((name) => !isWithin(name, ".."))
    .map((name) => `~/${name}`)
    .filter((name) => !copy.libraries.some((library) => isWithin(name, library)))
    .filter((name) => existsSync(getDependencyPath(name)))
    .sort();
}

/** Leaves out the paths that the code went on to create, and those below them. */
function listAbsentPaths({ hidden }: Accesses): readonly string[] {
  const created = [...hidden].filter(([, { uses }]) => uses.has("write"));
  return [...hidden]
    .filter(
      ([file, { first }]) => first === "absent" && !created.some(([own]) => isWithin(file, own)),
    )
    .map(([file]) => path.relative(os.homedir(), file));
}

/** Tools look for their settings under names with a dot, and for their caches beside their libraries, as in `~/go`. */
function isData(name: string, { copy }: Observation): boolean {
  const top = name.split("/", 2).join("/");
  return !top.startsWith("~/.") && !copy.libraries.some((library) => isWithin(library, top));
}

function isFile(name: string): boolean {
  return statSync(getDependencyPath(name)).isFile();
}
