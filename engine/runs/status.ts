import type { Run } from "@receipts/formats/engine/manifest.ts";
import { inRoot } from "../project.ts";
import { acceptedOf, acceptedPath } from "./accepted.ts";
import { changedInputs, isUnaccepted, judge, whyNotAccepted } from "./compare.ts";
import { entryChanges } from "./entry-changes.ts";
import { type Content, readContent } from "./inputs/content.ts";
import type { ManifestFile } from "./manifest-file.ts";
import { inDependencyOrder, openPipeline, type Pipeline } from "./pipeline.ts";
import { findingText } from "./report.ts";
import { Unavailable } from "./requirements.ts";
import { type Memory, openMemory } from "./reuse.ts";
import { type Programs, type Provided, programsOf } from "./starting/provided.ts";
import { toolChanges } from "./tools.ts";

/**
 * `current`: the cached execution matches the accepted result. `stale`: `rerun` would fail. `unverified`: the
 * inputs are the accepted ones, but this machine has no execution of the run as it is now.
 */
export const states = ["current", "stale", "unverified"] as const;

type RunStatus = {
  readonly id: string;
  readonly state: (typeof states)[number];
  readonly reasons: readonly string[];
};

type Context = {
  readonly programs: Programs;
  readonly memory: Memory;
  readonly pipeline: Pipeline;
  readonly text: string;
};

/** Determines each run's state from digests and cached executions. Executes no run. */
export async function statusOfRuns(
  { manifest, text }: ManifestFile,
  provided: Provided,
): Promise<readonly RunStatus[]> {
  const programs = await programsOf(manifest.runs, provided);
  const pipeline = openPipeline(manifest.runs);
  const context = { programs, memory: await openMemory(programs, pipeline), pipeline, text };
  const statuses = new Map<string, RunStatus>();
  await inDependencyOrder(manifest.runs, pipeline, async (run) => {
    const producers = pipeline.producersOf(run.id).flatMap((id) => statuses.get(id) ?? []);
    statuses.set(run.id, {
      id: run.id,
      ...afterProducers(await statusOf(run, context), producers),
    });
  });
  return manifest.runs.flatMap(({ id }) => statuses.get(id) ?? []);
}

/** A run is not known to be current while a run that it reads from is not. */
function afterProducers(
  own: Omit<RunStatus, "id">,
  producers: readonly RunStatus[],
): Omit<RunStatus, "id"> {
  const pending = producers.filter(({ state }) => state !== "current");
  if (pending.length === 0) return own;
  const reasons = pending.map(({ id, state }) => `reads from ${id}, which is ${state}`);
  return {
    state: own.state === "stale" ? "stale" : "unverified",
    reasons: [...own.reasons, ...reasons],
  };
}

async function statusOf(
  run: Run,
  { programs, memory, pipeline, text }: Context,
): Promise<Omit<RunStatus, "id">> {
  const missing = missingTool(run, programs);
  const notes =
    missing === undefined ? toolChanges(run).map((each) => `this machine has ${each}`) : [missing];
  const changes = await changedFiles(run, pipeline);
  if (changes.length > 0) return { state: "stale", reasons: [...changes, ...notes] };
  const cached = missing === undefined ? await memory.recall(run) : undefined;
  if (cached === undefined) {
    const reason = "not executed on this machine with its current command, program and inputs";
    return { state: "unverified", reasons: [reason, ...notes] };
  }
  const { verdict, findings } = await judge(run, cached, text);
  const reasons = [...findings.map((each) => `last execution: ${findingText(each)}`), ...notes];
  return { state: verdict === "good" ? "current" : "stale", reasons };
}

function missingTool(run: Run, programs: Programs): string | undefined {
  try {
    programs.of(run);
    return undefined;
  } catch (error) {
    if (error instanceof Unavailable) return error.message;
    throw error;
  }
}

/** Describes the inputs and accepted files that do not match the manifest. */
async function changedFiles(run: Run, pipeline: Pipeline): Promise<readonly string[]> {
  if (isUnaccepted(run)) return ["no accepted result yet"];
  const declared = entryChanges(run, pipeline.current(run));
  if (declared.length > 0) return declared.map(findingText);
  const materials = new Map<string, Content>();
  for (const { name, from } of run.materials) {
    try {
      materials.set(name, from ? pipeline.outputOf(from, name) : readContent(inRoot(name)));
    } catch {
      // It is reported as missing.
    }
  }
  const changes = changedInputs(run, materials).map((each) =>
    materials.has(each.name) ? findingText(each) : `input ${each.name} is missing or unreadable`,
  );
  for (const file of (await acceptedOf(run)).wrong) {
    changes.push(`${acceptedPath(run, file)} ${await whyNotAccepted(run, file)}`);
  }
  return changes;
}
