import type { AdmissionOperation } from "@receipts/formats/solver/admission.ts";
import { formatUnits } from "@receipts/formats/solver/admission-messages.ts";
import type { Int } from "../../../bosatsu/evaluate/int.ts";
import type { BlockingReason } from "../../decide/question.ts";
import type { BatchDecision } from "../../decide-batch.ts";
import { getWitnessOrder } from "../../replay/orders.ts";
import { type EncodedOperation, listAdmittedOperations } from "../commit/admitted-operations.ts";
import type { BatchEntry } from "../commit/model.ts";
import type { DecidedStep } from "../commit/steps.ts";
import type { CommitTarget } from "../commit/target.ts";
import type { Deferral, Refusal, Verdict } from "../types.ts";
import { listBalancesAfterWrite, listBreaches } from "./retry-deferred.ts";

// The fields that the option `details` adds to a verdict.

/** The balances that each admitted operation left, by id. */
export type BalancesById = ReadonlyMap<string, NonNullable<Verdict["balances"]>>;

type DeferredEntry = Extract<AdmissionOperation, { verdict: "deferred" }>;

function indexBalances(operations: readonly EncodedOperation[]): BalancesById {
  return new Map(
    operations.map(({ id, legs }) => [
      id,
      Object.fromEntries(legs.map(({ key, after }) => [key, after])),
    ]),
  );
}

/** Applies the operations in order to the balances before their batch. */
export function computeBalances(
  target: CommitTarget,
  entries: readonly BatchEntry[],
  initial: Iterable<readonly [string, Int]>,
): BalancesById {
  return indexBalances(
    listAdmittedOperations({ ...target, userWrites: undefined }, entries, new Map(initial)),
  );
}

export function computeStepBalances(
  target: CommitTarget,
  { newEntries, batchDecision: { problem, decision } }: DecidedStep,
): BalancesById {
  const ordered = getWitnessOrder(decision).flatMap((index) => newEntries[index] ?? []);
  const keys = problem.keys.filter(({ sumOf }) => sumOf === undefined);
  return computeBalances(
    target,
    ordered,
    keys.map(({ key, initial }) => [key, initial]),
  );
}

/**
 * Returns a function that lists the limits that a deferred operation would break after its step. The explanation's own
 * amounts are those of escrow, which counts no credit of the batch.
 */
export function createDeferralLister(batchDecision: BatchDecision, scale: number) {
  const { problem, decision } = batchDecision;
  const balances = listBalancesAfterWrite(batchDecision);
  return (index: number, entry: DeferredEntry): readonly Deferral[] => {
    const operation = problem.operations[index];
    if (operation === undefined) throw new RangeError(`no operation ${index}`);
    // The balances are then unchanged. Only the explanation knows a limit that the operation's own writes moved.
    if (!decision.admitted.includes(true)) return listExplainedDeferrals(entry, scale);
    const { bounds, properties } = listBreaches(problem, balances, operation);
    return [
      ...bounds.map(({ name, key, shortfall }) => ({
        limit: name,
        key,
        amount: formatUnits(String(shortfall), scale),
      })),
      ...properties.map(({ name }) => ({ limit: name })),
    ];
  };
}

function listExplainedDeferrals({ why }: DeferredEntry, scale: number): readonly Deferral[] {
  return why.map((reason) =>
    "bound" in reason
      ? { limit: reason.bound, key: reason.key, amount: formatUnits(reason.shortfall, scale) }
      : { limit: reason.property },
  );
}

/** Returns the cause of a refusal. Apart from their rows, JSON rules require only valid amounts. */
export function toRefusal(
  { model }: CommitTarget,
  { rule, row }: Extract<BlockingReason, { reason: "refused" }>,
): Refusal {
  if (row !== undefined) return row;
  return model.program.rules ? { cause: "invalid amount" } : { cause: "condition", name: rule };
}
