import { readFile } from "node:fs/promises";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { inRoot } from "../project.ts";
import { acceptedOf, acceptedPath } from "./accepted.ts";
import { changedInputs, judge, whyNotAccepted } from "./compare.ts";
import type { ManifestFile } from "./manifest-file.ts";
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

type Context = { readonly programs: Programs; readonly memory: Memory; readonly text: string };

/** Determines each run's state from digests and cached executions. Executes no run. */
export async function statusOfRuns(
  { manifest, text }: ManifestFile,
  provided: Provided,
): Promise<readonly RunStatus[]> {
  const programs = await programsOf(manifest.runs, provided);
  const context = { programs, memory: await openMemory(programs), text };
  const statuses: RunStatus[] = [];
  for (const run of manifest.runs) statuses.push({ id: run.id, ...(await statusOf(run, context)) });
  return statuses;
}

async function statusOf(
  run: Run,
  { programs, memory, text }: Context,
): Promise<Omit<RunStatus, "id">> {
  const missing = missingTool(run, programs);
  const notes =
    missing === undefined ? toolChanges(run).map((each) => `this machine has ${each}`) : [missing];
  const changes = await changedFiles(run);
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
async function changedFiles(run: Run): Promise<readonly string[]> {
  const files = [...run.materials, ...run.products, ...run.byproducts];
  if (files.some(({ digest }) => digest === undefined)) return ["no accepted result yet"];
  const materials = new Map<string, Buffer>();
  for (const { name } of run.materials) {
    const bytes = await readFile(inRoot(name)).catch(() => undefined);
    if (bytes !== undefined) materials.set(name, bytes);
  }
  const changes = changedInputs(run, materials).map((each) =>
    materials.has(each.name) ? findingText(each) : `input ${each.name} is missing or unreadable`,
  );
  for (const file of (await acceptedOf(run)).wrong) {
    changes.push(`${acceptedPath(run, file)} ${await whyNotAccepted(run, file)}`);
  }
  return changes;
}
