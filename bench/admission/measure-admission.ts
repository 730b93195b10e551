import { streamAdmissionJson } from "@receipts/formats/solver/encode-admission.ts";
import type { AdmissionProblem } from "../../solver/admission/decide/question.ts";
import { decidePreparedBatch, type PreparedProgram } from "../../solver/admission/decide-batch.ts";
import { createProblemBuilder } from "../../solver/admission/program/build-problem.ts";
import { buildLazyResult } from "../../solver/admission/result/result.ts";
import { searchBoundDefault } from "../../solver/limits.ts";
import type { Sample } from "../harness/definition.ts";
import { measureThreadTime } from "../harness/timing.ts";
import { createGreedyBaseline } from "./workload.ts";

export type AdmissionInput = { readonly loaded: PreparedProgram; readonly batch: string };

/** The reference is repeated because one run is too short to time. */
const referenceRepeats = 100;

/**
 * Times one admission, from parsing the batch to serializing the result, with replay in one order. Returns the
 * thread's CPU time in milliseconds for the solver and for the greedy baseline. Throws if they admit different numbers
 * of operations.
 */
export function measureAdmission(
  { loaded, batch }: AdmissionInput,
  write: (chunk: string) => unknown = Buffer.byteLength,
): Sample {
  const results: { question: AdmissionProblem; admitted: number; drift: unknown }[] = [];
  const value = measureThreadTime(() => {
    // Evaluating the initial balances and their limits is part of the cost.
    const fresh = { ...loaded, buildProblem: createProblemBuilder(loaded.program) };
    const decision = decidePreparedBatch(fresh, batch, {
      searchBound: searchBoundDefault,
      replay: "witness",
    });
    const batchFile = { path: "batch.json", sha256: "0".repeat(64) };
    const admission = buildLazyResult(decision, { sources: [], batch: batchFile });
    for (const chunk of streamAdmissionJson(admission)) write(chunk);
    const { problem, replay } = decision;
    results.push({ question: problem, admitted: admission.admitted.length, drift: replay.drift });
  });
  const [result] = results;
  if (result === undefined || result.drift !== undefined) throw new Error("the handlers drift");
  const greedy = createGreedyBaseline(result.question);
  const admitted = greedy();
  if (admitted !== result.admitted) {
    throw new Error(`${admitted} by the reference, ${result.admitted} admitted`);
  }
  const repeated = measureThreadTime(() => {
    for (let left = referenceRepeats; left > 0; left -= 1) greedy();
  });
  return { value, reference: repeated / referenceRepeats };
}
