import { streamAdmissionJson } from "@receipts/formats/solver/encode-admission.ts";
import type { AdmissionProblem } from "../../solver/admission/decide/question.ts";
import { decidePreparedBatch, type PreparedProgram } from "../../solver/admission/decide-batch.ts";
import { createProblemBuilder } from "../../solver/admission/program/build-problem.ts";
import { buildLazyResult } from "../../solver/admission/result/result.ts";
import { searchBoundDefault } from "../../solver/limits.ts";
import type { Sample } from "../harness/definition.ts";
import { measureThreadTime } from "../harness/timing.ts";
import { createGreedyBaseline } from "./workload.ts";

export type AdmissionInput = { readonly program: PreparedProgram; readonly batch: string };

/** The baseline is repeated because one run is too short to time. */
const baselineRepeats = 100;

/**
 * Times the admission of one batch, from parsing it to serializing the result. This includes replaying the admitted
 * operations through their handlers in one order. Returns the thread's CPU time in milliseconds for the solver
 * (`value`) and for the greedy baseline (`reference`). Throws if the two admit different numbers of operations.
 */
export function measureAdmission(
  { program, batch }: AdmissionInput,
  write: (chunk: string) => unknown = Buffer.byteLength,
): Sample {
  const results: { problem: AdmissionProblem; admitted: number; drift: unknown }[] = [];
  const value = measureThreadTime(() => {
    // Evaluating the initial balances and their limits is part of the cost.
    const freshProgram = { ...program, buildProblem: createProblemBuilder(program.program) };
    const decision = decidePreparedBatch(freshProgram, batch, {
      searchBound: searchBoundDefault,
      replay: "witness",
    });
    const batchFile = { path: "batch.json", sha256: "0".repeat(64) };
    const admission = buildLazyResult(decision, { sources: [], batch: batchFile });
    for (const chunk of streamAdmissionJson(admission)) write(chunk);
    const { problem, replay } = decision;
    results.push({ problem, admitted: admission.admitted.length, drift: replay.drift });
  });
  const [result] = results;
  if (result === undefined || result.drift !== undefined) throw new Error("the handlers drift");
  const runGreedyBaseline = createGreedyBaseline(result.problem);
  const baselineAdmittedCount = runGreedyBaseline();
  if (baselineAdmittedCount !== result.admitted) {
    throw new Error(`${baselineAdmittedCount} by the reference, ${result.admitted} admitted`);
  }
  const baselineTotalMs = measureThreadTime(() => {
    for (let remaining = baselineRepeats; remaining > 0; remaining -= 1) runGreedyBaseline();
  });
  return { value, reference: baselineTotalMs / baselineRepeats };
}
