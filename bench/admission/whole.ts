import { admissionText } from "@receipts/formats/solver/admission-text.ts";
import type { Question } from "../../solver/admission/decide/question.ts";
import { judgeWith, type Loaded } from "../../solver/admission/judge.ts";
import { asking } from "../../solver/admission/program/ask.ts";
import { resultInParts } from "../../solver/admission/result/result.ts";
import { searchBoundDefault } from "../../solver/limits.ts";
import type { Sample } from "../harness/part.ts";
import { threadTime } from "../harness/timing.ts";
import { reference } from "./ledger.ts";

export type Problem = { readonly loaded: Loaded; readonly batch: string };

/** The reference is repeated because one run is too short to time. */
const referenceRepeats = 100;

/**
 * Takes a batch from its text to the result's, replayed in one order. Returns the milliseconds of this
 * thread, beside those of the greedy loop. Throws when that loop admits another number.
 */
export function costOfWhole(
  { loaded, batch }: Problem,
  write: (piece: string) => unknown = Buffer.byteLength,
): Sample {
  const done: { question: Question; admitted: number; drift: unknown }[] = [];
  const value = threadTime(() => {
    // Evaluating the initial balances and their limits is part of the cost.
    const fresh = { ...loaded, ask: asking(loaded.program) };
    const judged = judgeWith(fresh, batch, { searchBound: searchBoundDefault, replay: "witness" });
    const batchFile = { path: "batch.json", sha256: "0".repeat(64) };
    const admission = resultInParts(judged, { sources: [], batch: batchFile });
    for (const piece of admissionText(admission)) write(piece);
    const { question, replay } = judged;
    done.push({ question, admitted: admission.admitted.length, drift: replay.drift });
  });
  const [whole] = done;
  if (whole === undefined || whole.drift !== undefined) throw new Error("the handlers drift");
  const greedy = reference(whole.question);
  const admitted = greedy();
  if (admitted !== whole.admitted) {
    throw new Error(`${admitted} by the reference, ${whole.admitted} admitted`);
  }
  const repeated = threadTime(() => {
    for (let left = referenceRepeats; left > 0; left -= 1) greedy();
  });
  return { value, reference: repeated / referenceRepeats };
}
