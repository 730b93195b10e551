import { parsePlainJson } from "@receipts/formats/json/plain-json.ts";
import { type Admission, anyAdmissionSchema } from "@receipts/formats/solver/admission.ts";
import { type Check, type Claim, compare, Refuted } from "./claim.ts";
import { checkComponents } from "./components.ts";
import { checkDeferred } from "./deferred.ts";
import { isBound } from "./inconclusive.ts";
import { checkKeys } from "./keys.ts";
import { type Ledger, ledgerOf, type Part } from "./ledger.ts";
import { checkPrice, isEnumerated } from "./price.ts";
import { checkWhole } from "./whole.ts";

/** The outcome of checking a result. */
export type Certified =
  /** Every claim that a sum can settle holds; `rerun` lists the claims that only a rerun settles. */
  | { readonly ok: true; readonly checked: number; readonly rerun: readonly string[] }
  /** The first claim that does not hold: where it stands, what it says, and what it should say. */
  | { readonly ok: false; readonly claim: Claim };

const parts: readonly Part[] = [checkKeys, checkComponents, checkDeferred, checkPrice, checkWhole];

/**
 * Recomputes a result from its text alone: sums, intervals, refusals, orders, counts and, for bounds, that
 * nothing left out could be added. It shares no code with the solver. Throws a zod error or a SyntaxError
 * if the text is not a result.
 */
export function certify(text: string): Certified {
  return certifyAdmission(anyAdmissionSchema.parse(parsePlainJson(text)));
}

/** Checks a result that is already parsed. */
export function certifyAdmission(admission: Admission): Certified {
  let checked = 0;
  const check: Check = (pointer, found, expected) => {
    checked += 1;
    compare(pointer, found, expected);
  };
  try {
    const ledger = ledgerOf(admission, check);
    for (const part of parts) part(ledger, check);
    return { ok: true, checked, rerun: needsRerun(ledger) };
  } catch (error) {
    if (!(error instanceof Refuted)) throw error;
    return { ok: false, claim: error.claim };
  }
}

/** Lists the claims that only a rerun can confirm. */
function needsRerun(ledger: Ledger): readonly string[] {
  const { components, operations, price, replay, carried } = ledger.admission;
  const reasons = operations.flatMap((each) =>
    each.verdict === "inconclusive" ? [each.about] : [],
  );
  const isDrifted = replay.drift !== null;
  const isUnwritten = !isDrifted && reasons.some(({ operation }) => operation !== undefined);
  const violated = reasons.flatMap((about) => about.violated ?? []);
  const sentences: readonly (readonly [isNeeded: boolean, sentence: string])[] = [
    [true, "the file digests, the mode and the search bound"],
    [true, "the initial keys, balances and bounds"],
    [true, "the arrival order, footprints and effects of the operations"],
    [
      operations.some(({ verdict }) => verdict === "refused"),
      "that the domain rules refuse these operations",
    ],
    [carried !== undefined, "the age of each carried operation"],
    [
      price !== null && !isEnumerated(ledger),
      "that the set sizes under price are achievable and maximal",
    ],
    [
      components.length > 0,
      "that the properties hold in the given order, the number of safe orders, and the deferrals due to properties",
    ],
    [isUnwritten, "which handlers can write the state"],
    [violated.some((name) => !isBound(ledger, name)), "that the initial state violates a property"],
    [isDrifted, "which operations were searched together before drift invalidated the decision"],
    [replay.status !== "not run", "the behavior of the handlers during replay"],
  ];
  return sentences.flatMap(([isNeeded, sentence]) => (isNeeded ? [sentence] : []));
}
