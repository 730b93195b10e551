import { existsSync } from "node:fs";
import path from "node:path";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import type { Executor } from "../execution/executor.ts";
import { findNestedRepository, type NestedRepository } from "../execution/git-directory.ts";
import type { HiddenRepositories } from "../execution/hidden-repositories.ts";
import { listNoticedRepositories } from "../execution/tracing/accesses.ts";
import type { Observation } from "./observe.ts";
import { findResultDifferences } from "./results.ts";

// No run gets the `.git` of a clone or submodule inside the project, and neither does its observation. The two can
// therefore agree with each other, and still differ from the same command in a shell.

/** Repeats an observation with the nested repositories that the command may use. Returns them if they matter. */
export async function checkNestedRepositories(
  run: Run,
  observation: Observation,
  executor: Executor,
): Promise<HiddenRepositories | undefined> {
  const repositories = listCandidates(observation);
  // The outputs of a recorded run may vary, so no comparison can test it.
  if (run.recorded) return describe(repositories, false);
  if (repositories.length === 0) return undefined;
  const { copy } = observation;
  const observed = { ...run, modifiedInputs: [...copy.writable] };
  const differsWith = async (nested: readonly NestedRepository[]) => {
    const other = await executor.executeInCopy({ ...copy, nested }, observed, {});
    return findResultDifferences(run, observation, other, Infinity).length > 0;
  };
  if (!(await differsWith(repositories)))
    return describe(repositories.filter(borrowsObjects), false);
  // A result that varies anyway is refused for that reason.
  return (await differsWith([])) ? undefined : describe(repositories, true);
}

/** Without a trace, the command may have used any repository. */
function listCandidates({ accesses, copy }: Observation): readonly NestedRepository[] {
  const directories = new Set(copy.directories);
  if (accesses === undefined)
    return [...directories].flatMap((name) => findNestedRepository(name) ?? []);
  return listNoticedRepositories(accesses).filter(({ directory }) => directories.has(directory));
}

/** The sandbox may hide the repository from which `git clone --shared` borrows. */
function borrowsObjects({ objects }: NestedRepository): boolean {
  return existsSync(path.join(objects, "info", "alternates"));
}

function describe(repositories: readonly NestedRepository[], changeResult: boolean) {
  const names = repositories.map(({ directory }) => `${directory}/.git`);
  return names.length === 0 ? undefined : { names, changeResult };
}
