import { explainOperation, formatDrift } from "@receipts/formats/solver/admission-messages.ts";
import { indexHolders } from "../../decide/holders.ts";
import type { BatchDecision } from "../../decide-batch.ts";
import { createOperationEntryBuilder } from "../../result/operations.ts";
import { toReplayEntry } from "../../result/result.ts";
import type { DecidedStep } from "../commit/steps.ts";
import type { Verdict } from "../types.ts";

/** Returns a lookup of each operation's verdict by index. Reasons are computed only if an operation is not admitted. */
export function createVerdictLookup(
  { batchDecision, warnings }: DecidedStep,
  scale: number,
): (index: number) => Verdict {
  const { requests, decision, replay } = batchDecision;
  let explain: ((index: number) => Verdict) | undefined;
  return (index) => {
    const reasons = warnings.map(({ message }) => message);
    if (replay.drift === undefined && decision.admitted[index] === true) {
      return { id: requests[index]?.id ?? "", verdict: "admitted", reasons };
    }
    explain ??= createExplainer(batchDecision, scale);
    const verdict = explain(index);
    return { ...verdict, reasons: [...verdict.reasons, ...reasons] };
  };
}

function createExplainer(batchDecision: BatchDecision, scale: number): (index: number) => Verdict {
  const getEntry = createOperationEntryBuilder(
    batchDecision,
    indexHolders(batchDecision.problem, batchDecision.decision.admitted),
  );
  const replay = toReplayEntry(batchDecision, false);
  const drift = replay.drift === null ? [] : [formatDrift(replay.drift)];
  return (index) => {
    const entry = getEntry(index);
    const reasons = [...explainOperation(entry, { replay, scale }), ...drift];
    return { id: entry.id, verdict: entry.verdict, reasons };
  };
}
