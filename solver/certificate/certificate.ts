import { parsePlainJson } from "@receipts/formats/json/plain-json.ts";
import { failure, type Result, success } from "@receipts/formats/result.ts";
import { type Admission, anyAdmissionSchema } from "@receipts/formats/solver/admission.ts";
import { assertSameJson, type ClaimCheck, RefutationError, type RefutedClaim } from "./claim.ts";
import { checkComponents } from "./components.ts";
import { checkDeferred } from "./deferred.ts";
import { isBound } from "./inconclusive.ts";
import { type CheckGroup, type IndexedResult, indexResult } from "./indexed-result.ts";
import { checkKeys } from "./keys.ts";
import { checkMovedLimit } from "./moved-limit.ts";
import { canEnumerateSubsets, checkPrice } from "./price.ts";
import { splitSteps } from "./steps.ts";
import { checkTotals } from "./totals.ts";

/**
 * The outcome when every claim that arithmetic can verify holds. `checked` is the number of those claims, and `rerun`
 * lists the claims that only rerunning the solver can verify.
 */
type VerifiedClaims = { readonly checked: number; readonly rerun: readonly string[] };

/** The outcome of verifying an admission result. A failure holds the first claim that is false. */
export type CertificateResult = Result<VerifiedClaims, RefutedClaim>;

const checkGroups: readonly CheckGroup[] = [
  checkKeys,
  checkComponents,
  checkDeferred,
  checkPrice,
  checkTotals,
];

/**
 * Verifies an admission result by recomputing it from its text alone: the sums, intervals, deferrals, orders and
 * counts. It also verifies that no operation that a bound deferred could be added. It shares no code with the solver.
 * Throws a zod error or a SyntaxError if the text is not an admission result.
 */
export function verifyCertificate(text: string): CertificateResult {
  return verifyAdmission(anyAdmissionSchema.parse(parsePlainJson(text)));
}

/** Checks a result that is already parsed. */
export function verifyAdmission(admission: Admission): CertificateResult {
  let checked = 0;
  const check: ClaimCheck = (pointer, actual, expected) => {
    checked += 1;
    assertSameJson(pointer, actual, expected);
  };
  try {
    const rerun = splitSteps(admission, check).flatMap(({ result, locate }) => {
      const checkStep: ClaimCheck = (pointer, ...values) => check(locate(pointer), ...values);
      const indexedResult = indexResult(checkMovedLimit(result, checkStep), checkStep);
      for (const checkGroup of checkGroups) checkGroup(indexedResult, checkStep);
      return listRerunClaims(indexedResult);
    });
    return success({ checked, rerun: [...new Set(rerun)] });
  } catch (error) {
    if (!(error instanceof RefutationError)) throw error;
    return failure(error.claim);
  }
}

/** Lists the claims that only a rerun can confirm. */
function listRerunClaims(indexedResult: IndexedResult): readonly string[] {
  const { components, operations, price, replay, carried } = indexedResult.admission;
  const inconclusiveDetails = operations.flatMap((each) =>
    each.verdict === "inconclusive" ? [each.about] : [],
  );
  const hasDrift = replay.drift !== null;
  const dependsOnWriteAnalysis =
    !hasDrift && inconclusiveDetails.some(({ operation }) => operation !== undefined);
  const violated = inconclusiveDetails.flatMap((details) => details.violated ?? []);
  const claims: readonly (readonly [isNeeded: boolean, claim: string])[] = [
    [true, "the file digests, the mode and the search bound"],
    [true, "the initial keys, balances and bounds"],
    [true, "the arrival order, footprints and effects of the operations"],
    [
      operations.some(({ verdict }) => verdict === "refused"),
      "that the domain rules refuse these operations",
    ],
    [carried !== undefined, "the age of each carried operation"],
    [
      price !== null && !canEnumerateSubsets(indexedResult),
      "that the set sizes under price are achievable and maximal",
    ],
    [
      components.length > 0,
      "that the properties hold in the given order, the number of safe orders, and the deferrals due to properties",
    ],
    [dependsOnWriteAnalysis, "which handlers can write the state"],
    [
      violated.some((name) => !isBound(indexedResult, name)),
      "that the initial state violates a property",
    ],
    [hasDrift, "which operations were searched together before drift invalidated the decision"],
    [replay.status !== "not run", "the behavior of the handlers during replay"],
  ];
  return claims.flatMap(([isNeeded, claim]) => (isNeeded ? [claim] : []));
}
