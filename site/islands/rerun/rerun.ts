import type { CommandResult } from "@receipts/command-line/run-in-memory.ts";
import { failure, type Result, success } from "@receipts/formats/result.ts";
import { sha256Hex } from "@receipts/formats/text/digest.ts";
import { getErrorMessage } from "@receipts/formats/text/error-message.ts";
import { type TaskFailure, toTaskFailure } from "../widget/failure.ts";
import { fetchBytes } from "../widget/load.ts";
import { compareBytes, type FileComparison } from "./compare-bytes.ts";
import type { PlannedFile, RerunPlan } from "./rerun-plan.ts";
import { runInWorker } from "./run-in-worker.ts";

/** The report of a rerun that finished. */
export type RerunReport = {
  /** The files whose served content differs from what the build produced. */
  readonly servedOtherwise: readonly { readonly file: PlannedFile; readonly sha256: string }[];
  readonly exitCode: number;
  readonly stderr: string;
  readonly comparisons: readonly FileComparison[];
  /** The outputs of the deployed run that the rerun did not write. */
  readonly missing: readonly string[];
};

export type RerunResult = Result<RerunReport, RerunFailure>;

export type RerunFailure =
  | TaskFailure
  | { readonly tag: "insecure" }
  | { readonly tag: "unreachable"; readonly message: string };

export type RerunOptions = {
  readonly limitMilliseconds: number;
  readonly onStage: (stage: string) => void;
  readonly signal: AbortSignal;
  /** The reader's replacements for input files, by name. */
  readonly inputOverrides?: ReadonlyMap<string, string>;
  /** The function that runs the command. By default it runs in a new worker. */
  readonly run?: typeof runInWorker;
  /** The function that downloads a file. By default it makes one request. */
  readonly download?: typeof fetchBytes;
};

/**
 * Runs the plan's command in a worker and compares its outputs with the published ones. Errors are returned as a
 * failed result, so the promise never rejects.
 */
export async function rerun(plan: RerunPlan, options: RerunOptions): Promise<RerunResult> {
  if (!globalThis.isSecureContext) return failure({ tag: "insecure" });
  options.onStage("fetching");
  const fetched = await fetchAll([...plan.inputs, ...plan.outputs], options);
  if (!fetched.ok) return fetched;
  const inputs = fetched.value.slice(0, plan.inputs.length);
  const outputs = fetched.value.slice(plan.inputs.length);
  options.onStage("running");
  try {
    const request = {
      args: plan.args,
      files: inputs.map(({ file, bytes }) => ({
        name: file.name,
        text: options.inputOverrides?.get(file.name) ?? decode(bytes),
      })),
    };
    const result = await (options.run ?? runInWorker)(plan.worker, request, options);
    options.onStage("comparing");
    return success(await buildReport(result, inputs, outputs));
  } catch (error) {
    return failure(toTaskFailure(error));
  }
}

type FetchedFile = { readonly file: PlannedFile; readonly bytes: Uint8Array<ArrayBuffer> };

async function fetchAll(
  files: readonly PlannedFile[],
  { signal, download = fetchBytes }: RerunOptions,
): Promise<Result<readonly FetchedFile[], RerunFailure>> {
  const fetchOne = async (file: PlannedFile) => ({
    file,
    bytes: await download(file.url, { signal, cache: "no-cache" }),
  });
  try {
    return success(await Promise.all(files.map(fetchOne)));
  } catch (error) {
    if (signal.aborted) return failure({ tag: "stopped" });
    return failure({ tag: "unreachable", message: getErrorMessage(error) });
  }
}

async function buildReport(
  result: CommandResult,
  inputs: readonly FetchedFile[],
  outputs: readonly FetchedFile[],
): Promise<RerunReport> {
  const digests = await Promise.all(
    [...inputs, ...outputs].map(async ({ file, bytes }) => ({
      file,
      sha256: await sha256Hex(bytes),
    })),
  );
  const actualTexts = new Map([
    ...result.files.map(({ name, text }) => [name, text] as const),
    ["stdout.txt", result.stdout] as const,
    ["stderr.txt", result.stderr] as const,
  ]);
  const writtenOutputs = outputs.filter(({ file }) => actualTexts.has(file.name));
  return {
    servedOtherwise: digests.filter(({ file, sha256 }) => sha256 !== file.sha256),
    exitCode: result.exitCode,
    stderr: result.stderr,
    comparisons: await Promise.all(
      writtenOutputs.map(({ file, bytes }) =>
        compareBytes(file.name, bytes, new TextEncoder().encode(actualTexts.get(file.name))),
      ),
    ),
    missing: outputs.map(({ file }) => file.name).filter((name) => !actualTexts.has(name)),
  };
}

function decode(bytes: Uint8Array): string {
  return new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(bytes);
}
