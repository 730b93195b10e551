import { getAtPointer } from "@receipts/formats/json/json-pointer.ts";
import type { Admission, AdmissionOperation } from "@receipts/formats/solver/admission.ts";
import { formatFigureValue } from "receipts/results/figure-format.ts";

/** The maximum number of operations that a page lists. Larger batches also get totals by account. */
const operationsMax = 100;
/** The maximum number of keys to draw. */
const keysMax = 40;
/** The maximum number of operation ids to name in a list. */
const listedIdsMax = 40;

/** The part of an admission result that a page renders. It stays small however large the batch is. */
export type AdmissionView = {
  /** The result, with its lists of operations, keys and ids truncated. */
  readonly admission: Admission;
  readonly counts: BatchCounts;
  /** The totals for each key if the list of operations is truncated. Otherwise an empty list. */
  readonly accounts: readonly AccountCounts[];
  /** The number of operations that each key defers, in the complete result. */
  readonly deferralsByKey: ReadonlyMap<string, number>;
  /** Values from the complete result, by JSON pointer. */
  readonly figures: ReadonlyMap<string, string>;
};

type BatchCounts = {
  readonly operations: number;
  readonly keys: number;
  readonly admitted: number;
  readonly deferred: number;
  readonly inconclusive: number;
  readonly refused: number;
};

type AccountCounts = {
  readonly key: string;
  readonly operations: number;
  readonly admitted: number;
  readonly deferred: number;
  readonly inconclusive: number;
  readonly refused: number;
};

/** Reduces an admission to what the page shows. */
export function toAdmissionView(admission: Admission): AdmissionView {
  const { operations, keys, components } = admission;
  const counts = { admitted: 0, deferred: 0, inconclusive: 0, refused: 0 };
  for (const { verdict } of operations) counts[verdict] += 1;
  const isComplete = operations.length <= operationsMax;
  return {
    admission: {
      ...admission,
      keys: keys.slice(0, keysMax),
      operations: operations.slice(0, operationsMax),
      components: components.map((component) => ({
        ...component,
        candidates: truncateIds(component.candidates),
        admitted: truncateIds(component.admitted),
      })),
      admitted: [],
      order: "any",
    },
    counts: { operations: operations.length, keys: keys.length, ...counts },
    accounts: isComplete ? [] : countByAccount(admission).slice(0, keysMax),
    deferralsByKey: countDeferralsByKey(admission),
    figures: collectFigures(admission),
  };
}

/** Lists the keys that defer an operation: those of the bounds and of the other invariants that it would violate. */
export function listDeferringKeys(
  { components }: Pick<Admission, "components">,
  operation: AdmissionOperation,
): ReadonlySet<string> {
  const traces = operation.verdict === "deferred" ? operation.why : [];
  return new Set(
    traces.flatMap((trace) =>
      "bound" in trace
        ? [trace.key]
        : operation.footprint.filter((key) => components[trace.component]?.keys.includes(key)),
    ),
  );
}

function countDeferralsByKey(admission: Admission): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const operation of admission.operations) {
    for (const key of listDeferringKeys(admission, operation))
      counts.set(key, (counts.get(key) ?? 0) + 1);
  }
  return counts;
}

function truncateIds(ids: readonly string[]): string[] {
  return ids.length <= listedIdsMax ? [...ids] : [...ids.slice(0, listedIdsMax), "…"];
}

function countByAccount({ keys, operations }: Admission): readonly AccountCounts[] {
  const verdicts = { admitted: 0, deferred: 0, inconclusive: 0, refused: 0 };
  const zeroCounts = { operations: 0, ...verdicts };
  const sums = new Map(keys.map(({ key }) => [key, { key, ...zeroCounts }]));
  for (const operation of operations) {
    for (const key of new Set(operation.footprint)) {
      const sum = sums.get(key);
      if (sum === undefined) continue;
      sum.operations += 1;
      sum[operation.verdict] += 1;
    }
  }
  return [...sums.values()];
}

/** Returns the values that the views need, by pointer. */
function collectFigures(admission: Admission): ReadonlyMap<string, string> {
  const numbers = [
    "/rounds/serial",
    "/rounds/escrow",
    "/price/admitted",
    "/price/bestAnyOrder/size",
    "/price/arrivalSerial",
    "/price/bestFixedOrder/size",
    "/searchBound",
  ];
  const lists = admission.components.map((_, index) => `/components/${index}/candidates`);
  return new Map(
    [...numbers, ...lists].flatMap((pointer): [string, string][] => {
      const selected = getAtPointer(admission, pointer);
      const value = Array.isArray(selected) ? selected.length : selected;
      const isShown = typeof value === "string" || typeof value === "number";
      return isShown ? [[pointer, formatFigureValue(value, "en")]] : [];
    }),
  );
}
