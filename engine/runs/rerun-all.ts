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
  finding,
  heldToAccepted,
  type Judged,
  judge,
  judgeSecond,
  judgeUnavailable,
  withToolChanges,
} from "./compare.ts";
import { parsedJson } from "./differences.ts";
import { entryChanges } from "./entry-changes.ts";
import { execute, plainSurroundings, strangeSurroundings } from "./execute.ts";
import type { Execution } from "./execution.ts";
import type { Content } from "./inputs/content.ts";
import { readInputs } from "./inputs/read-inputs.ts";
import { judgeEntry } from "./judge-entry.ts";
import { type ManifestFile, readManifest } from "./manifest-file.ts";
import { inDependencyOrder, openPipeline, type Pipeline, withProducers } from "./pipeline.ts";
import { type Requirements, Unavailable, verdictWithout } from "./requirements.ts";
import { type Memory, openMemory } from "./reuse.ts";
import { writeSandboxes } from "./sandbox-report.ts";
import { longestFirst } from "./selection.ts";
import type { Surroundings } from "./starting/launch-types.ts";
import { type Programs, type Provided, programsOf } from "./starting/provided.ts";
import { withOwnRequirements } from "./with-requirements.ts";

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
  /** An execution that has just happened, which counts as cached. */
  readonly known?: readonly [Run, Execution];
  /** Called as each run begins and ends, for progress. */
  readonly onStarted?: (id: string) => void;
  readonly onJudged: (judged: Judged) => void;
};

/** A run that this machine cannot execute: why, and what was accepted of it. */
type Unexecuted = Outputs & {
  readonly reason: string;
  readonly materials: ReadonlyMap<string, Content>;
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
  known,
  onStarted,
  onJudged,
}: RerunOptions): Promise<Rerun> {
  const { text, manifest } = await readManifest();
  const selected = manifest.runs.filter(({ id }) => only(id));
  const pipeline = openPipeline(manifest.runs);
  // The runs that the selected ones read from execute too, but get no verdict.
  const neededIds = withProducers(
    selected.map(({ id }) => id),
    pipeline,
  );
  const needed = manifest.runs.filter(({ id }) => neededIds.has(id));
  checkArtifacts(needed, manifest.runs);
  const programs = await programsOf(needed, provided);
  const memory = await openMemory(programs, pipeline);
  if (needed.length === manifest.runs.length && !reuse) clearArtifacts(manifest.runs);
  if (known !== undefined) {
    memory.remember(...known);
    await writeArtifacts(...known);
  }

  const results = new Map<string, Done>();
  const requirements = provided.requirements();
  const context = { programs, requirements, pipeline, text, twice, elsewhere };
  const executed = async (run: Run) => {
    if (only(run.id)) onStarted?.(run.id);
    const done = await rerunOne(run, context);
    rememberDone(run, done, memory);
    const shown = done.execution ?? done.accepted;
    if (shown !== undefined) await writeArtifacts(run, shown);
    return done;
  };
  await inDependencyOrder(longestFirst(needed), pipeline, async (run) => {
    const cached = reuse ? await recalled(run, memory, context) : undefined;
    const done = cached ?? (await executed(run));
    pipeline.finished(run, productsOf(done));
    results.set(run.id, done);
    if (only(run.id)) onJudged(done.judged);
  }).finally(requirements.close);
  const passOf = (runs: readonly Run[]) => {
    const all = runs.flatMap(({ id }) => results.get(id) ?? []);
    const executions = all.flatMap(({ judged, execution }) =>
      execution ? [[judged.row.id, execution] as const] : [],
    );
    const unavailable = all.flatMap(({ judged, accepted }) =>
      accepted ? [[judged.row.id, accepted] as const] : [],
    );
    const outputs = { executions: new Map(executions), unavailable: new Map(unavailable) };
    return concluded(
      all.map(({ judged }) => judged),
      outputs,
      { text, manifest },
    );
  };
  const whole = passOf(needed);
  await writeReport(whole.report, manifest);
  writeSandboxes([...neededIds], whole.executions);
  await memory.save();
  return needed.length === selected.length ? whole : passOf(selected);
}

/** Caches an execution. That of an observed run belongs to the inputs and outputs that the run has now. */
export function rememberDone(run: Run, { judged, execution }: Done, memory: Memory): void {
  if (execution !== undefined) memory.remember(execution.footprint ? judged.row : run, execution);
}

/** Returns the outputs that later runs may read. */
export function productsOf({ judged, execution, accepted }: Done): Outputs["products"] | undefined {
  return judged.verdict === "fail" ? undefined : (execution ?? accepted)?.products;
}

/** Judges the cached execution of a run, if there is one. */
async function recalled(
  entry: Run,
  memory: Memory,
  { pipeline, text }: Required<Context>,
): Promise<Done | undefined> {
  const current = pipeline.current(entry);
  const execution = await memory.recall(current);
  if (execution === undefined) return undefined;
  const judged = await judgeEntry(entry, current, execution, text);
  // The machine may have caused a failure, by a time-out or a full disk, so the run is tried again.
  if (judged.verdict === "fail") return undefined;
  return { judged: { ...withToolChanges(judged), isReused: true }, execution };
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
  /** The default has only the run itself. */
  readonly pipeline?: Pipeline;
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
  {
    programs,
    requirements,
    pipeline = openPipeline([run]),
    text,
    twice,
    elsewhere = false,
  }: Context,
): Promise<Done> {
  try {
    const program = programs.of(run);
    if (run.observed) {
      // A pass whose results are all cached need not load the observer.
      const { rerunObserved } = await import("./rerun-observed.ts");
      return await rerunObserved(run, {
        program,
        pipeline,
        requirements,
        text,
        twice: twice || elsewhere,
      });
    }
    const executed = (surroundings: Surroundings): Promise<Execution> =>
      withOwnRequirements(requirements, run, (provided) =>
        execute(run, program, { ...surroundings, ...provided }),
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
    const isSkipped = isLacking && verdictWithout(process.env) === "unavailable";
    if (isSkipped) return withoutIt(run, reason, { pipeline, text });
    const findings = [
      { part: "process" as const, name: run.id, message: reason, differences: [], differing: 0 },
    ];
    return { judged: { row: run, verdict: "fail", findings } };
  }
}

/** Judges a run that cannot be executed here, and returns its accepted outputs to show. */
export async function withoutIt(
  run: Run,
  reason: string,
  { pipeline, text }: { readonly pipeline: Pipeline; readonly text: string },
): Promise<Done> {
  const changes = entryChanges(run, pipeline.current(run));
  if (changes.length > 0) {
    const findings = [finding("requires", run.requires.join(", "), reason), ...changes];
    return { judged: { row: run, verdict: "bad", findings } };
  }
  let materials: ReadonlyMap<string, Content>;
  try {
    materials = readInputs(run, root, pipeline.outputOf);
  } catch (error) {
    const findings = [
      finding("process", run.id, error instanceof Error ? error.message : String(error)),
    ];
    return { judged: { row: run, verdict: "fail", findings } };
  }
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
