import type { Finished } from "@receipts/command-line/run-over-files.ts";
import { sha256Hex } from "@receipts/formats/text/digest.ts";
import { type Failure, failureOf, messageOf } from "../widget/failure.ts";
import { fetchBytes } from "../widget/load.ts";
import { type Comparison, compareBytes } from "./compare-bytes.ts";
import type { PlannedFile, RerunPlan } from "./rerun-plan.ts";
import { runInWorker } from "./run-in-worker.ts";

/** The findings of a rerun that finished. */
export type RerunReport = {
  /** Files that the host does not serve as the build made them. */
  readonly servedOtherwise: readonly { readonly file: PlannedFile; readonly sha256: string }[];
  readonly exitCode: number;
  readonly stderr: string;
  readonly comparisons: readonly Comparison[];
  /** Products of the deployed run that were not written here. */
  readonly missing: readonly string[];
};

export type RerunResult =
  | { readonly tag: "report"; readonly report: RerunReport }
  | { readonly tag: "unknown"; readonly reason: UnknownReason };

export type UnknownReason =
  | Failure
  | { readonly tag: "insecure" }
  | { readonly tag: "unreachable"; readonly message: string };

export type RerunTools = {
  readonly limitMilliseconds: number;
  readonly onStage: (stage: string) => void;
  readonly stopped: AbortSignal;
  /** Texts that a reader put in the place of inputs, by name. */
  readonly instead?: ReadonlyMap<string, string>;
  /** Runs the command; in a new worker when left out. */
  readonly run?: typeof runInWorker;
};

/** Runs the plan in a worker and compares the outputs. Returns failures as "unknown" instead of rejecting. */
export async function rerun(plan: RerunPlan, tools: RerunTools): Promise<RerunResult> {
  if (!globalThis.isSecureContext) return { tag: "unknown", reason: { tag: "insecure" } };
  tools.onStage("fetching");
  const fetched = await fetchAll([...plan.inputs, ...plan.products], tools.stopped);
  if (fetched.tag !== "files") return { tag: "unknown", reason: fetched };
  const inputs = fetched.files.slice(0, plan.inputs.length);
  const products = fetched.files.slice(plan.inputs.length);
  tools.onStage("running");
  try {
    const request = {
      args: plan.args,
      files: inputs.map(({ file, bytes }) => ({
        name: file.name,
        text: tools.instead?.get(file.name) ?? decode(bytes),
      })),
    };
    const finished = await (tools.run ?? runInWorker)(plan.worker, request, tools);
    tools.onStage("comparing");
    return { tag: "report", report: await reportOn(finished, inputs, products) };
  } catch (problem) {
    return { tag: "unknown", reason: failureOf(problem) };
  }
}

type Fetched = { readonly file: PlannedFile; readonly bytes: Uint8Array<ArrayBuffer> };

async function fetchAll(
  files: readonly PlannedFile[],
  signal: AbortSignal,
): Promise<{ readonly tag: "files"; readonly files: readonly Fetched[] } | UnknownReason> {
  try {
    return { tag: "files", files: await Promise.all(files.map((file) => fetchOne(file, signal))) };
  } catch (problem) {
    if (signal.aborted) return { tag: "stopped" };
    return { tag: "unreachable", message: messageOf(problem) };
  }
}

async function fetchOne(file: PlannedFile, signal: AbortSignal): Promise<Fetched> {
  return { file, bytes: await fetchBytes(file.url, { signal, cache: "no-cache" }) };
}

async function reportOn(
  finished: Finished,
  inputs: readonly Fetched[],
  products: readonly Fetched[],
): Promise<RerunReport> {
  const digests = await Promise.all(
    [...inputs, ...products].map(async ({ file, bytes }) => ({
      file,
      sha256: await sha256Hex(bytes),
    })),
  );
  const written = new Map([
    ...finished.files.map(({ name, text }) => [name, text] as const),
    ["stdout.txt", finished.stdout] as const,
    ["stderr.txt", finished.stderr] as const,
  ]);
  const compared = products.filter(({ file }) => written.has(file.name));
  return {
    servedOtherwise: digests.filter(({ file, sha256 }) => sha256 !== file.sha256),
    exitCode: finished.exitCode,
    stderr: finished.stderr,
    comparisons: await Promise.all(
      compared.map(({ file, bytes }) =>
        compareBytes(file.name, bytes, new TextEncoder().encode(written.get(file.name))),
      ),
    ),
    missing: products.map(({ file }) => file.name).filter((name) => !written.has(name)),
  };
}

function decode(bytes: Uint8Array): string {
  return new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(bytes);
}
