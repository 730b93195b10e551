import path from "node:path";
import { isWithheld, type Run } from "@receipts/formats/engine/manifest.ts";
import { quoteArgument } from "@receipts/formats/text/quote-argument.ts";
import { everyFile } from "../../paths/globs.ts";
import { getOutputPath } from "../../paths/outputs.ts";
import { manifestPath } from "../../project.ts";
import { createFinding, type RunComparison } from "../comparison/compare.ts";
import { isInHome } from "../inputs/dependencies.ts";
import { type DirectoryMove, findMovedDirectory } from "../inputs/moved-directory.ts";
import { getKindOnDisk } from "../inputs/project-view.ts";

/** Adds the repair to the findings of an unsuccessful run whose directory has moved. */
export function withMoveAdvice(entry: Run, comparison: RunComparison): RunComparison {
  const { findings } = comparison;
  const advice = formatAdvice(entry, comparison);
  if (advice === undefined) return comparison;
  return { ...comparison, findings: [...findings, createFinding("process", entry.id, advice)] };
}

/** Returns the repair of each such run, for the end of a report. */
export function formatMoveRepairs(
  entries: readonly Run[],
  comparisons: readonly RunComparison[],
): readonly string[] {
  const byId = new Map(entries.map((entry) => [entry.id, entry]));
  return comparisons.flatMap((comparison) => {
    const entry = byId.get(comparison.run.id);
    const advice = entry && formatAdvice(entry, comparison);
    return advice === undefined ? [] : [`${comparison.run.id} ${advice}`];
  });
}

function formatAdvice(run: Run, { verdict }: RunComparison): string | undefined {
  if (verdict !== "fail" && verdict !== "bad") return undefined;
  const move = findMovedDirectory(run);
  if (move === undefined) {
    const { observed, directory, materials } = run;
    const hadInputs = materials.some(({ name, from }) => !from && name.startsWith(`${directory}/`));
    if (!observed || !hadInputs || getKindOnDisk(directory) !== undefined) return undefined;
    const command = formatAddCommand(run, { from: directory, to: directory });
    return `starts in ${directory}, which is missing. If it has moved, run this in the new directory: ${command}`;
  }
  const problem = `uses ${move.from}, which seems to have moved to ${move.to}`;
  if (!run.observed) return `${problem}. Change its paths in ${manifestPath}`;
  const directory = renamePath(run.directory, move);
  const add = formatAddCommand(run, move);
  const command = directory === "." ? add : `(cd ${quoteArgument(directory)} && ${add})`;
  return `${problem}. To repair the run, add it again from the top of the project: ${command}`;
}

/** Returns the `add` command that restates a run's settings. `add` itself keeps the title and the pages. */
function formatAddCommand(run: Run, move: DirectoryMove): string {
  const directory = renamePath(run.directory, move);
  const locate = (name: string) => path.posix.relative(directory, renamePath(name, move)) || ".";
  const { environment = [], globs = [], dependencies = [], temporary = [], recorded } = run;
  const files = [
    ...run.materials.filter(({ from }) => from === undefined),
    ...run.products.map((output) => ({ ...output, name: getOutputPath(run, output) })),
  ];
  const values = {
    exit: run.exitCode === 0 ? [] : [String(run.exitCode)],
    reads: globs.filter((glob) => glob !== everyFile).map(locate),
    withhold: files.filter(isWithheld).map(({ name }) => locate(name)),
    publish: files.filter(({ publish }) => publish === "content").map(({ name }) => locate(name)),
    temporary: temporary.map(locate),
    dependency: dependencies.map((name) => (isInHome(name) ? name : locate(name))),
    needs: (run.tools ?? []).map(({ name }) => name).filter((name) => name !== run.command[0]),
    env: environment
      .filter(({ value }) => value !== undefined)
      .map(({ name, inherit, value }) => (inherit ? name : `${name}=${value}`)),
    "secret-env": environment.filter(({ value }) => value === undefined).map(({ name }) => name),
    normalize: run.normalize ?? [],
    tolerance: run.tolerance === undefined ? [] : [run.tolerance],
    timeout: run.timeout === undefined ? [] : [String(run.timeout)],
  };
  const switches = {
    stderr: run.byproducts.some(({ name }) => name === "stderr"),
    recorded,
    network: recorded?.network,
    historical: recorded?.historical,
  };
  const words = [
    run.id,
    ...Object.entries(values).flatMap(([flag, list]) => list.map((value) => `--${flag}=${value}`)),
    ...Object.entries(switches).flatMap(([flag, isSet]) => (isSet ? [`--${flag}`] : [])),
    "--",
    ...run.command.map((word) =>
      directory === run.directory ? renameInWord(word, run, move) : word,
    ),
  ];
  return `npx --no -- receipts add ${words.map(quoteArgument).join(" ")}`;
}

function renamePath(name: string, { from, to }: DirectoryMove): string {
  return `${name}/`.startsWith(`${from}/`) ? to + name.slice(from.length) : name;
}

/** Renames the directory wherever an argument names it, as in `--data=posts/draft/rows.csv` or in a shell script. */
function renameInWord(word: string, { directory }: Run, move: DirectoryMove): string {
  const [from, to] = [
    path.posix.relative(directory, move.from),
    path.posix.relative(directory, move.to),
  ];
  if (from === "") return word;
  const escaped = from.replaceAll(/[$()*+.?[\\\]^{|}]/g, "\\$&");
  const pattern = new RegExp(`(?<=(?:^|[\\s"'=<>])(?:\\./)?)${escaped}(?=$|[/\\s"';])`, "g");
  return word.replaceAll(pattern, () => to);
}
