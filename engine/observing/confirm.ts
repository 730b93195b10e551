import type { Run } from "@receipts/formats/engine/manifest.ts";
import { gitIgnored } from "../privacy/git-ignored.ts";
import { root } from "../project.ts";
import type { Execution } from "../runs/execution.ts";
import { type Footprint, footprintOf } from "../runs/fingerprint.ts";
import { parentsOf } from "../runs/inputs/globs.ts";
import { isNeverInput, type ProjectView } from "../runs/inputs/project-view.ts";
import { declared } from "./declare.ts";
import { type Observation, type Observer, observe } from "./observe.ts";
import { differencesFrom, type Verified, type Verifier, verified } from "./verify.ts";

const notShown =
  "The output in the whole project is not shown, because the command may have read an undeclared file that git ignores. Run the command yourself to see it.";

export type Confirmed = Verified & { readonly footprint: Footprint };

/**
 * Executes an observed run in isolation, and makes sure that the rest of the project would not change its result. If
 * the trace leaves a doubt, or there is no tracer, the run is observed in a copy of the project again. Returns the run
 * with the inputs and outputs that it has now.
 */
export async function confirmed(run: Run, means: Observer & Verifier): Promise<Confirmed> {
  const execution = await means.isolate(run);
  const traced = execution.traced === undefined ? [] : [execution.traced];
  const { dependencies = [] } = run;
  if (!isInDoubt(run, execution, means.view)) {
    return { run, execution, differences: [], footprint: footprintOf(traced, dependencies) };
  }
  const seen = await observe(run, means);
  const footprint = footprintOf(seen.accesses ? [...traced, seen] : traced, dependencies);
  if (seen.exitCode !== run.exitCode) {
    return { run, execution: asFailed(run, execution, seen), differences: [], footprint };
  }
  const { materials, products } = declared(run, seen, means);
  const isSame =
    materials.length === run.materials.length &&
    products.length === run.products.length &&
    differencesFrom(seen, run, execution).length === 0;
  if (isSame) return { run, execution, differences: [], footprint };
  const found = await verified(run, seen, means);
  const all = [seen.accesses && seen, found.execution.traced].filter((each) => each !== undefined);
  const isPrivate = found.differences.length > 0 && mayHaveReadSecret(run, seen);
  return {
    ...found,
    ...(isPrivate && { differences: [notShown] }),
    footprint: footprintOf(all, found.run.dependencies ?? []),
  };
}

/** Returns the execution with the error that the user's own command gives, if that can be shown. */
function asFailed(run: Run, execution: Execution, seen: Observation): Execution {
  const { exitCode, stdout, stderr } = seen;
  if (!mayHaveReadSecret(run, seen)) return { ...execution, exitCode, stdout, stderr };
  const own = execution.exitCode === run.exitCode ? "" : execution.stderr.toString();
  return { ...execution, exitCode, stderr: Buffer.from(own + notShown) };
}

/** Findings reach CI logs and pull requests, and an error message often quotes its input. */
function mayHaveReadSecret({ materials }: Run, { copy, accesses }: Observation): boolean {
  const inputs = new Set(materials.map(({ name }) => name));
  const read = [...copy.files.keys()].filter(
    (name) =>
      !inputs.has(name) && (accesses === undefined || accesses.project.get(name)?.uses.has("read")),
  );
  return gitIgnored(read, root).size > 0;
}

/** Returns whether the command failed, or looked for something that the project has and the sandbox lacked. */
function isInDoubt(run: Run, execution: Execution, view: ProjectView): boolean {
  const { exitCode, undeclared, products, traced } = execution;
  const isAsDeclared = undeclared.length === 0 && products.size === run.products.length;
  if (traced?.accesses === undefined || exitCode !== run.exitCode || !isAsDeclared) return true;
  const { materials, directories = [], directory } = run;
  const names = [
    ...materials.map(({ name }) => name),
    ...directories,
    ...traced.readOnly,
    directory,
  ];
  const present = new Set([...names, ...names.flatMap(parentsOf)]);
  return [...traced.accesses.project].some(([name, { first, uses }]) => {
    if (traced.readOnly.some((each) => `${name}/`.startsWith(`${each}/`))) return false;
    if (uses.has("list") && view.entriesOf(name).some((entry) => !present.has(entry))) return true;
    const isGit = name.split("/").includes(".git");
    return first === "absent" && (isGit || !isNeverInput(name)) && view.kindOf(name) !== undefined;
  });
}
