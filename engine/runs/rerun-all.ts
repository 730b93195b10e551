import { readFile } from "node:fs/promises";
import os from "node:os";
import type { Manifest, Run } from "@receipts/formats/engine/manifest.ts";
import { encodeManifest } from "@receipts/formats/engine/manifest.ts";
import type { RerunReport } from "@receipts/formats/engine/rerun-report.ts";
import { encodeRerunReport, rerunReportSchema } from "@receipts/formats/engine/rerun-report.ts";
import { changeFiles } from "../ownership/owned-directory.ts";
import { artifactsDirectory, checkArtifacts, clearArtifacts } from "../ownership/run-files.ts";
import { artifactsFolder, inRoot, root } from "../project.ts";
import { acceptedOutputs, filesOf, type Outputs } from "./accepted.ts";
import {
  heldToAccepted,
  type Judged,
  judge,
  judgeSecond,
  judgeUnavailable,
  withToolChanges,
} from "./compare.ts";
import { parsedJson } from "./differences.ts";
import type { Execution } from "./execute.ts";
import { execute, plainSurroundings, readMaterials, strangeSurroundings } from "./execute.ts";
import { type ManifestFile, readManifest } from "./manifest-file.ts";
import { type Requirements, Unavailable, verdictWithout } from "./requirements.ts";
import { openMemory } from "./reuse.ts";
import { writeSandboxes } from "./sandbox-report.ts";
import { longestFirst } from "./selection.ts";
import type { Surroundings } from "./starting/launch.ts";
import { type Programs, type Provided, programsOf } from "./starting/provided.ts";

export type RerunOptions = {
  readonly provided: Provided;
  /** Only runs whose id this accepts. */
  readonly only: (id: string) => boolean;
  /** Execute each run a second time in strange surroundings; both must agree. */
  readonly twice: boolean;
  /**
   * Execute each run in strange surroundings alone: what was accepted came from plain ones, so equal bytes say
   * as much as two executions. One that is not good is executed in plain ones too, to tell why.
   */
  readonly elsewhere?: boolean;
  /** Take from the last pass what a run gave, while nothing that can change it has changed. */
  readonly reuse?: boolean;
  /** Called as each run begins and ends, for progress. */
  readonly onStarted?: (id: string) => void;
  readonly onJudged: (judged: Judged) => void;
};

/** A run that this machine cannot execute: why, and what was accepted of it. */
type Unexecuted = Outputs & {
  readonly reason: string;
  readonly materials: ReadonlyMap<string, Buffer>;
};

/** What a pass over the manifest gave. */
export type Rerun = {
  readonly judged: readonly Judged[];
  readonly executions: ReadonlyMap<string, Execution>;
  /** Runs that this machine could not execute, with what was accepted of them, by id. */
  readonly unavailable: ReadonlyMap<string, Unexecuted>;
  /** What `artifacts/rerun.json` holds. */
  readonly report: RerunReport;
  readonly before: Manifest;
  /** The manifest made anew from what ran; rows not executed are as before. */
  readonly after: Manifest;
  /** True when the checked-in text is, byte for byte, the text made anew. */
  readonly sameText: boolean;
};

/**
 * Executes the rows of the manifest from scratch, compares, and writes `artifacts/`: every product,
 * both streams and `rerun.json`. Nothing is taken from an earlier pass unless that is asked for; a pass over
 * some of the rows leaves what lies there of the others, so that the pages of all still can be rendered.
 */
export async function rerunAll({
  provided,
  only,
  twice,
  elsewhere = false,
  reuse = false,
  onStarted,
  onJudged,
}: RerunOptions): Promise<Rerun> {
  const { text, manifest } = await readManifest();
  const selected = manifest.runs.filter(({ id }) => only(id));
  checkArtifacts(selected, manifest.runs);
  const programs = await programsOf(selected, provided);
  const memory = await openMemory(programs);
  if (selected.length === manifest.runs.length && !reuse) clearArtifacts(manifest.runs);

  const executions = new Map<string, Execution>();
  const unavailable = new Map<string, Unexecuted>();
  const requirements = provided.requirements();
  const context = { programs, requirements, text, twice, elsewhere };
  const results = await inParallel(longestFirst(selected), async (run) => {
    const recalled = reuse ? await memory.recall(run) : undefined;
    const held = recalled && (await heldToAccepted(await judge(run, recalled, text)));
    // The machine may have caused a failure, by a time-out or a full disk, so the run is tried again.
    if (recalled !== undefined && held !== undefined && held.verdict !== "fail") {
      const again = { ...withToolChanges(held), isReused: true };
      executions.set(run.id, recalled);
      onJudged(again);
      return again;
    }
    onStarted?.(run.id);
    const { judged, execution, accepted } = await rerunOne(run, context);
    if (execution !== undefined) {
      executions.set(run.id, execution);
      memory.remember(run, execution);
    }
    if (accepted !== undefined) unavailable.set(run.id, accepted);
    const shown = execution ?? accepted;
    if (shown !== undefined) await writeArtifacts(run, shown);
    onJudged(judged);
    return judged;
  }).finally(requirements.close);
  const judged = new Map(results.map((each) => [each.row.id, each]));
  const inOrder = selected.flatMap(({ id }) => judged.get(id) ?? []);
  const rerun = concluded(inOrder, { executions, unavailable }, { text, manifest });
  await writeReport(rerun.report, manifest);
  writeSandboxes([...judged.keys()], executions);
  await memory.save();
  return rerun;
}

/** Replaces the artifacts with the outputs of a pass. */
export async function writeAll(rerun: Rerun): Promise<void> {
  checkArtifacts(rerun.before.runs, rerun.before.runs);
  clearArtifacts(rerun.before.runs);
  for (const { row } of rerun.judged) {
    const execution = rerun.executions.get(row.id);
    if (execution !== undefined) await writeArtifacts(row, execution);
  }
  await writeReport(rerun.report, rerun.before);
  writeSandboxes([...rerun.executions.keys()], rerun.executions);
}

/** Writes `artifacts/rerun.json`: these findings, and its earlier ones about rows that were not executed now. */
export async function writeReport(
  { schema, runs }: RerunReport,
  manifest: Manifest,
): Promise<void> {
  const rows = new Map([...(await earlierReport()), ...runs].map((row) => [row.id, row]));
  const all = manifest.runs.flatMap(({ id }) => rows.get(id) ?? []);
  const text = encodeRerunReport({ schema, runs: all });
  changeFiles(artifactsDirectory(), { write: new Map([["rerun.json", Buffer.from(text)]]) });
}

/** Returns the findings of the last pass; none where its report is missing or cannot be read. */
export async function earlierReport(): Promise<RerunReport["runs"]> {
  const text = await readFile(inRoot(artifactsFolder, "rerun.json"), "utf8").catch(() => "null");
  return rerunReportSchema.safeParse(parsedJson(text)).data?.runs ?? [];
}

/** Builds the result of a pass from its judged rows, in the manifest's order. */
export function concluded(
  results: readonly Judged[],
  { executions, unavailable }: Pick<Rerun, "executions" | "unavailable">,
  { text, manifest }: ManifestFile,
): Rerun {
  const rows = new Map(results.map(({ row }) => [row.id, row]));
  const after: Manifest = {
    schema: manifest.schema,
    runs: manifest.runs.map((run) => rows.get(run.id) ?? run),
  };
  const runs = results.map(({ row, verdict, findings }) => ({
    id: row.id,
    verdict,
    findings: [...findings],
  }));
  const report: RerunReport = { schema: "receipts.rerun/1", runs };
  return {
    judged: results,
    executions,
    unavailable,
    report,
    before: manifest,
    after,
    sameText: text === encodeManifest(after),
  };
}

export type Context = {
  readonly programs: Programs;
  readonly requirements: Requirements;
  /** The manifest's. */
  readonly text: string;
  readonly twice: boolean;
  readonly elsewhere?: boolean;
};

type Done = {
  readonly judged: Judged;
  readonly execution?: Execution;
  readonly accepted?: Unexecuted;
};

/** Executes one row and judges it; never throws over what the row does. */
export async function rerunOne(
  run: Run,
  { programs, requirements, text, twice, elsewhere = false }: Context,
): Promise<Done> {
  try {
    const program = programs.of(run);
    const executed = (surroundings: Surroundings): Promise<Execution> =>
      requirements.provide(run, (environment) =>
        execute(run, program, { ...surroundings, environment }),
      );
    const strange = elsewhere ? await executed(strangeSurroundings) : undefined;
    if (strange !== undefined) {
      const judged = await heldToAccepted(await judge(run, strange, text));
      if (judged.verdict === "good") return { judged, execution: strange };
    }
    const execution = await executed(plainSurroundings);
    const judged = await heldToAccepted(await judge(run, execution, text));
    if (!twice && strange === undefined) return { judged: withToolChanges(judged), execution };
    const second = strange ?? (await executed(strangeSurroundings));
    return { judged: withToolChanges(judgeSecond(judged, execution, second)), execution };
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    const isLacking = error instanceof Unavailable;
    if (isLacking && verdictWithout(process.env) === "unavailable")
      return withoutIt(run, reason, text);
    const findings = [
      { part: "process" as const, name: run.id, message: reason, differences: [], differing: 0 },
    ];
    return { judged: { row: run, verdict: "fail", findings } };
  }
}

/** Judges a run that cannot be executed here, and returns its accepted outputs to show. */
async function withoutIt(run: Run, reason: string, text: string): Promise<Done> {
  const materials = await readMaterials(run, root);
  const accepted = await acceptedOutputs(run);
  const judged = judgeUnavailable(run, { materials, accepted, reason }, text);
  if (accepted === undefined) return { judged };
  return { judged, accepted: { ...accepted, materials, reason } };
}

export async function writeArtifacts(run: Run, outputs: Outputs): Promise<void> {
  const files = [...filesOf(outputs)].map(([name, bytes]) => [`${run.id}/${name}`, bytes] as const);
  changeFiles(artifactsDirectory([run]), { write: new Map(files) });
}

/** Maps in the order given, with as many at a time as the machine has processors. */
export async function inParallel<Item, Result>(
  items: readonly Item[],
  work: (item: Item) => Promise<Result>,
): Promise<readonly Result[]> {
  const results = new Map<number, Result>();
  const queue = [...items.entries()];
  const worker = async () => {
    for (let next = queue.shift(); next !== undefined; next = queue.shift()) {
      results.set(next[0], await work(next[1]));
    }
  };
  await Promise.all(Array.from({ length: os.availableParallelism() }, worker));
  return [...results].sort(([left], [right]) => left - right).map(([, result]) => result);
}
