import type {
  Admission,
  AdmissionKey,
  AdmissionOperation,
} from "@receipts/formats/solver/admission.ts";
import { type Check, such } from "./claim.ts";

/** An operation with a verdict. */
export type Decided = Extract<AdmissionOperation, { readonly verdict: "admitted" | "deferred" }>;

/** A result with indexes for the checks. */
export type Ledger = {
  readonly admission: Admission;
  readonly keys: ReadonlyMap<string, AdmissionKey>;
  /** The place of each operation by its id. */
  readonly places: ReadonlyMap<string, number>;
  /** Those of the keys that are sums of others. */
  readonly sums: readonly AdmissionKey[];
  readonly decided: readonly Decided[];
  /** False after a drift, and when a non-empty batch is entirely inconclusive. */
  readonly isDecided: boolean;
  /** Ids of admitted operations, in arrival order. */
  readonly admitted: readonly string[];
};

/** One group of checks. */
export type Part = (ledger: Ledger, check: Check) => void;

export type Side = "debits" | "credits";

export function sideOf(delta: string): Side {
  return delta.startsWith("-") ? "debits" : "credits";
}

export function sizeOf(delta: string): bigint {
  return BigInt(delta.replace("-", ""));
}

/** Returns the side that a bound restricts. */
export function limitedSide({ kind }: { readonly kind: string }): Side {
  return kind === "at_least" ? "debits" : "credits";
}

/** Returns the room between a balance and a bound; negative if the bound is broken. */
export function roomUnder(
  balance: string,
  bound: { readonly kind: string; readonly limit: string },
): bigint {
  const room = BigInt(balance) - BigInt(bound.limit);
  return limitedSide(bound) === "debits" ? room : -room;
}

export function sum(holders: readonly { readonly amount: string }[]): bigint {
  return holders.reduce((total, { amount }) => total + BigInt(amount), 0n);
}

/** Returns the minimum, or undefined for an empty list. */
export function leastOf(numbers: readonly bigint[]): bigint | undefined {
  const [first, ...others] = numbers;
  return others.reduce(
    (least, each) => (least === undefined || each < least ? each : least),
    first,
  );
}

/** Returns the keys of a footprint and the sums that they are part of. */
export function touchedBy(
  { sums }: Pick<Ledger, "sums">,
  footprint: readonly string[],
): readonly string[] {
  const touched = sums.filter(({ sumOf }) => sumOf?.some((part) => footprint.includes(part)));
  return [...footprint, ...touched.map(({ key }) => key)];
}

/** Indexes a result, and checks that names are unique and effects well formed, which all other checks assume. */
export function ledgerOf(admission: Admission, check: Check): Ledger {
  const keys = new Map<string, AdmissionKey>();
  for (const [at, key] of admission.keys.entries()) {
    check(`/keys/${at}/key`, key.key, such(key.key, !keys.has(key.key), "another name"));
    keys.set(key.key, key);
  }
  const places = new Map<string, number>();
  for (const [at, { id }] of admission.operations.entries()) {
    check(`/operations/${at}/id`, id, such(id, !places.has(id), "another id"));
    places.set(id, at);
  }
  const sums = admission.keys.filter(({ sumOf }) => sumOf !== undefined);
  const decided = admission.operations.flatMap((each) =>
    each.verdict === "inconclusive" || each.verdict === "refused" ? [] : [each],
  );
  const hasAnswers = admission.operations.some(({ verdict }) => verdict !== "inconclusive");
  const admitted = decided.flatMap(({ id, verdict }) => (verdict === "admitted" ? [id] : []));
  const isDecided =
    admission.replay.drift === null && (hasAnswers || admission.operations.length === 0);
  const ledger = { admission, keys, places, sums, decided, isDecided, admitted };
  for (const each of admission.operations) checkEffects(ledger, each, check);
  return ledger;
}

/**
 * Checks that footprint keys are unique and, if the operation is decided, exist; and that effects are
 * non-zero changes of them.
 */
function checkEffects(ledger: Ledger, operation: AdmissionOperation, check: Check): void {
  const { id, footprint, effects, verdict } = operation;
  const pointer = `/operations/${ledger.places.get(id)}`;
  const isKey = (key: string): boolean => ledger.keys.has(key);
  const isAnyKey = verdict === "inconclusive" || verdict === "refused";
  const named = isAnyKey ? footprint : footprint.filter(isKey);
  check(`${pointer}/footprint`, footprint, [...new Set(named)]);
  const changeable = new Set(touchedBy(ledger, footprint).filter(isKey));
  for (const [place, { key, delta }] of effects.entries()) {
    const effect = `${pointer}/effects/${place}`;
    check(`${effect}/key`, key, such(key, changeable.delete(key), "another key of the footprint"));
    check(`${effect}/delta`, delta, such(delta, delta !== "0", "a change"));
  }
}
