import path from "node:path";
import { isWithheld, type Run } from "@receipts/formats/engine/manifest.ts";
import { sha256 } from "../../bytes.ts";
import { everyFile, isGlob, isWithin, matchesGlob } from "../../paths/globs.ts";
import { getOutputPath, listRunOutputs } from "../../paths/outputs.ts";
import { findOwningDatabase } from "../inputs/databases.ts";
import { hasDigest } from "../inputs/digest-keys.ts";
import { listOpenErrors } from "../inputs/missed-inputs.ts";
import { getKindOnDisk } from "../inputs/project-view.ts";
import type { RunGraph } from "../inputs/run-graph.ts";
import { normalizeOutput } from "../variation.ts";
import { listAbsentPaths, type SearchEvidence } from "./missing-paths.ts";
import type { Observation } from "./observe.ts";

// The manifest says that a withheld file exists elsewhere. Without it, many commands exit with 0 and a wrong result.

type Evidence = SearchEvidence & Partial<Pick<Observation, "stdout" | "written">>;

/** Describes a withheld file of any run that a command has looked for in vain. The command is the subject. */
export function describeMissedWithheld(
  run: Run,
  evidence: Evidence,
  graph: RunGraph,
): string | undefined {
  const missing = listMissingWithheld(run, graph);
  if (missing.length === 0) return undefined;
  const sought = missing.find(createSearchTest(run, evidence));
  const file = sought ?? findLostMatch(run, evidence, graph, missing);
  if (file === undefined) return undefined;
  const uses = (each: Run) =>
    [...each.materials.map(({ name }) => name), ...listWithheldOutputs(each)].includes(file);
  const ids = sought === undefined ? [run.id] : graph.runs.filter(uses).map(({ id }) => id);
  return `looks for the withheld ${file}, which this machine lacks, so its result would be wrong. Provide the file, or use a machine that has it. Only if it is gone for good, change the command, or first run: npx --no -- receipts remove ${ids.join(" ")}`;
}

function listMissingWithheld({ id }: Run, graph: RunGraph): readonly string[] {
  const isAvailable = (writer: Run, name: string) => {
    try {
      return graph.readOutput(writer.id, name) !== undefined;
    } catch {
      return false;
    }
  };
  // A database's log comes and goes.
  const inputs = graph.runs
    .flatMap(({ materials }) => materials.filter((it) => !it.from && isWithheld(it)))
    .map(({ name }) => name)
    .filter((name) => findOwningDatabase(name) === undefined && !getKindOnDisk(name));
  const outputs = graph.runs
    .filter((writer) => writer.id !== id)
    .flatMap((writer) =>
      listWithheldOutputs(writer).filter((it) => !getKindOnDisk(it) && !isAvailable(writer, it)),
    );
  return [...inputs, ...outputs];
}

function listWithheldOutputs(run: Run): readonly string[] {
  return run.products.filter(isWithheld).map((output) => getOutputPath(run, output));
}

/** Returns a test for the files that a command has sought by their name, their directory or a glob. */
function createSearchTest(run: Run, { accesses, stderr }: Evidence): (file: string) => boolean {
  const errors = accesses ? [] : listOpenErrors(stderr);
  const absent = [
    ...listAbsentPaths(accesses),
    // A message may quote a name that has spaces.
    ...errors
      .flatMap((line) => [...line.split(/[\s'"`‘’:]/), ...line.split(/['"`‘’]|: /)])
      .map((word) => path.posix.join(run.directory, word)),
  ].filter((name) => !getKindOnDisk(name));
  const globs = absent.filter(isGlob);
  return (file) =>
    absent.some((name) => isWithin(file, name)) ||
    globs.some((glob) => matchesGlob(glob, file)) ||
    errors.some((line) => new RegExp(`/${RegExp.escape(file)}(?![\\w.-])`).test(line));
}

/**
 * Returns a missing file that the run's glob used to match, if the command still lists its directory. Another private or
 * new match shows that this is no clone, and that the file was deleted or renamed. An unchanged result does not depend on it.
 */
function findLostMatch(
  run: Run,
  { accesses, stdout, written }: Evidence,
  graph: RunGraph,
  missing: readonly string[],
): string | undefined {
  const entry = graph.runs.find(({ id }) => id === run.id);
  if (entry === undefined || (stdout && written && isAccepted(entry, stdout, written)))
    return undefined;
  const { globs = [], materials } = entry;
  const inputs = new Set(materials.map(({ name }) => name));
  const withheld = new Set(
    graph.runs.flatMap((each) => each.materials.filter(isWithheld).map(({ name }) => name)),
  );
  const hasOnlyPublicMatches = (glob: string) =>
    graph
      .getView(run)
      .findMatches(glob)
      .every((name) => inputs.has(name) && !withheld.has(name));
  return missing.find(
    (file) =>
      inputs.has(file) &&
      accesses?.project.get(path.posix.dirname(file))?.uses.has("list") &&
      globs.some((it) => it !== everyFile && matchesGlob(it, file) && hasOnlyPublicMatches(it)),
  );
}

function isAccepted(entry: Run, stdout: Buffer, written: Observation["written"]): boolean {
  return listRunOutputs(entry).every(({ part, file, path: name, digest }) => {
    const bytes = part === "product" ? written.get(name) : file === "stdout.txt" && stdout;
    return bytes && hasDigest(digest, sha256(normalizeOutput(entry, bytes)));
  });
}
