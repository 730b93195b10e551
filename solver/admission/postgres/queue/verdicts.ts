import { explainOperation, formatDrift } from "@receipts/formats/solver/admission-messages.ts";
import { indexHolders } from "../../decide/holders.ts";
import type { BatchDecision } from "../../decide-batch.ts";
import { createOperationEntryBuilder } from "../../result/operations.ts";
import { toReplayEntry } from "../../result/result.ts";
import type { DecidedStep } from "../commit/steps.ts";
import type { CommitTarget } from "../commit/target.ts";
import type { Verdict } from "../types.ts";
import {
  type BalancesById,
  computeStepBalances,
  createDeferralLister,
  toRefusal,
} from "./details.ts";

export function createAdmittedVerdict(
  id: string,
  balancesById: BalancesById | undefined,
  reasons: readonly string[] = [],
): Verdict {
  const verdict = { id, verdict: "admitted", reasons } as const;
  const balances = balancesById?.get(id);
  return balances === undefined ? verdict : { ...verdict, balances };
}

export function createReusedIdVerdict(
  id: string,
  message: string,
  { options }: CommitTarget,
): Verdict {
  const verdict = { id, verdict: "refused", reasons: [message] } as const;
  return options.details ? { ...verdict, refusedBy: { cause: "reused id" } } : verdict;
}

/** Returns a lookup of each operation's verdict by index. Reasons are computed only if an operation is not admitted. */
export function createVerdictLookup(
  step: DecidedStep,
  target: CommitTarget,
): (index: number) => Verdict {
  const { batchDecision, warnings, writeFailure } = step;
  const balances = target.options.details ? computeStepBalances(target, step) : undefined;
  const { requests, decision, replay } = batchDecision;
  let explain: ((index: number) => Verdict) | undefined;
  return (index) => {
    const reasons = warnings.map(({ message }) => message);
    if (replay.drift === undefined && decision.admitted[index] === true) {
      return createAdmittedVerdict(requests[index]?.id ?? "", balances, reasons);
    }
    if (writeFailure !== undefined) reasons.push(writeFailure);
    explain ??= createExplainer(batchDecision, target);
    const verdict = explain(index);
    return { ...verdict, reasons: [...verdict.reasons, ...reasons] };
  };
}

function createExplainer(
  batchDecision: BatchDecision,
  target: CommitTarget,
): (index: number) => Verdict {
  const {
    table: { scale },
    options,
  } = target;
  const getEntry = createOperationEntryBuilder(
    batchDecision,
    indexHolders(batchDecision.problem, batchDecision.decision.admitted),
  );
  const listDeferrals = options.details && createDeferralLister(batchDecision, scale);
  const replay = toReplayEntry(batchDecision, false);
  const drift = replay.drift === null ? [] : [formatDrift(replay.drift)];
  return (index) => {
    const entry = getEntry(index);
    const reasons = [...explainOperation(entry, { replay, scale }), ...drift];
    const verdict = { id: entry.id, verdict: entry.verdict, reasons };
    const reason = batchDecision.decision.reasons[index];
    if (options.details && entry.verdict === "refused" && reason?.reason === "refused")
      return { ...verdict, refusedBy: toRefusal(target, reason) };
    return listDeferrals && entry.verdict === "deferred"
      ? { ...verdict, deferredBy: listDeferrals(index, entry) }
      : verdict;
  };
}
