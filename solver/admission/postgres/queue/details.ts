import type { AdmissionOperation } from "@receipts/formats/solver/admission.ts";
import { formatUnits } from "@receipts/formats/solver/admission-messages.ts";
import type { Int } from "../../../bosatsu/evaluate/int.ts";
import { getWitnessOrder } from "../../replay/orders.ts";
import { type EncodedOperation, listAdmittedOperations } from "../commit/admitted-operations.ts";
import type { BatchEntry } from "../commit/model.ts";
import type { DecidedStep } from "../commit/steps.ts";
import type { CommitTarget } from "../commit/target.ts";
import type { Deferral, Verdict } from "../types.ts";

// The fields that the option `details` adds to a verdict.

/** The balances that each admitted operation left, by id. */
export type BalancesById = ReadonlyMap<string, NonNullable<Verdict["balances"]>>;

export function indexBalances(operations: readonly EncodedOperation[]): BalancesById {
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

export function listDeferrals(
  { why }: Extract<AdmissionOperation, { verdict: "deferred" }>,
  scale: number,
): readonly Deferral[] {
  return why.map((reason) =>
    "bound" in reason
      ? { limit: reason.bound, key: reason.key, amount: formatUnits(reason.shortfall, scale) }
      : { limit: reason.property },
  );
}
