import { listParents } from "../paths/globs.ts";
import type { Execution } from "../runs/execution/execution.ts";
import { isNeverInput } from "../runs/inputs/project-view.ts";
import type { RerunResult } from "../runs/report/rerun-result.ts";
import { isSource } from "./saved-files.ts";

// A result can depend on paths that are not among its inputs: those that were missing, and all that a failure has used.

type Failure = {
  readonly mayRepair: (file: string) => boolean;
  /** Undefined without a trace. */
  readonly listed?: readonly string[];
};

const layoutFile = /\.(?:astro|p?css|s[ac]ss|less|styl)$/i;

/** Returns a test for the files that a successful execution has looked for in vain. */
export function createMissedFileTest({ executions }: RerunResult): (file: string) => boolean {
  const paths = [...executions.values()].flatMap(({ footprint }) => footprint?.project ?? []);
  const absent = new Set(paths.flatMap((it) => (it.startsWith("e") ? it.slice(1) : [])));
  return (file) => isAtOrBelow(file, absent);
}

/** Returns, for each failed run by ID, the files whose change justifies another execution, and the listed directories. */
export function findFailures(rerun: RerunResult): ReadonlyMap<string, Failure> {
  const failed = rerun.comparisons.filter(({ verdict }) => verdict === "fail");
  return new Map(failed.map(({ run: { id } }) => [id, describeFailure(rerun.executions.get(id))]));
}

function describeFailure(execution: Execution | undefined): Failure {
  // Without a trace, the command may have needed anything but the site's own text and styles.
  if (execution?.failureTraces === undefined)
    return { mayRepair: (file) => isSource(file) && !layoutFile.test(file) };
  const accesses = execution.failureTraces
    .flatMap(({ withoutGit }) => [...withoutGit])
    .filter(([name]) => !isNeverInput(name));
  const select = (use: "absent" | "list") =>
    accesses.flatMap(([name, { uses }]) => (uses.has(use) ? name : []));
  const [used, absent] = [new Set(accesses.map(([name]) => name)), new Set(select("absent"))];
  return {
    mayRepair: (file) => used.has(file) || isAtOrBelow(file, absent),
    listed: select("list"),
  };
}

function isAtOrBelow(file: string, names: ReadonlySet<string>): boolean {
  return [file, ...listParents(file)].some((name) => names.has(name));
}
