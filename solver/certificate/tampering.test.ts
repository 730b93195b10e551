import { getAtPointer } from "@receipts/formats/json/json-pointer.ts";
import { anyAdmissionSchema } from "@receipts/formats/solver/admission.ts";
import { expect, test } from "vitest";
import { includesNightly } from "../../tests/support/nightly.ts";
import { type CertificateResult, verifyAdmission, verifyCertificate } from "./certificate.ts";
import type { RefutedClaim } from "./claim.ts";
import { fixtureNames, getFixtureResult } from "./results.testing.ts";
import { generateTamperings } from "./tamperings.testing.ts";

/**
 * The claims that arithmetic cannot verify. Each entry has the start of the claim's text in the certificate, and a
 * pattern for the JSON pointers that the claim covers.
 */
const rerunOnlyClaims: readonly (readonly [string, RegExp])[] = [
  ["the file digests", /^\/(sources|batch|carried|state|mode|searchBound)\b/],
  ["the initial keys", /^\/keys(\/\d+(\/(key|sumOf|initial|bounds)\b.*)?)?$/],
  ["the arrival order", /^\/operations(\/\d+(\/(id|operation|input|footprint|effects)\b.*)?)?$/],
  ["the initial keys", /^\/operations\/\d+\/about\/near\b/],
  ["that the domain rules refuse", /^\/operations\/\d+\/rule$/],
  ["the age of each carried operation", /^\/operations\/\d+\/age$/],
  ["that the set sizes under price", /^\/price\//],
  [
    "that the properties hold in the given order",
    /^\/(components\/\d+\/(keys|properties|safeOrders)|operations\/\d+\/(fitsAfterWrite|why\/0\/(property|smallest|repair)))\b/,
  ],
  ["which handlers can write the state", /^\/operations\/\d+\/about\/operation$/],
  ["that the initial state violates a property", /^\/operations\/\d+\/about\b/],
  ["which operations were searched together", /^\/components(\/\d+(\/candidates\b.*)?)?$/],
  ["the behavior of the handlers during replay", /^\/replay\b/],
];

/** These have the same kinds of claims as other fixtures, with more or larger operations. */
const largerFixtures = ["many holders", "effects of two sizes"];

test.for(fixtureNames.filter((name) => includesNightly || !largerFixtures.includes(name)))(
  "every tampered copy of a result is refuted or listed as needing a rerun, for the fixture: %s",
  async (name) => {
    const result = await getFixtureResult(name);
    const verification = verifyCertificate(result);
    expect(verification).toMatchObject({ ok: true });
    const rerun = verification.ok ? verification.value.rerun : [];
    const applicableClaims = rerunOnlyClaims.filter(([claimPrefix]) =>
      rerun.some((each) => each.startsWith(claimPrefix)),
    );
    const needsRerun = (pointer: string): boolean =>
      applicableClaims.some(([, pattern]) => pattern.test(pointer));
    const undetected: string[] = [];
    const misreported: string[] = [];
    for (const { pointer, description, json } of generateTamperings(JSON.parse(result))) {
      const outcome = verifyTampered(json, `${pointer.replaceAll(/\/\d+/g, "/*")}: ${description}`);
      if (outcome?.ok === true && !needsRerun(pointer))
        undetected.push(`${pointer}: ${description}`);
      if (outcome?.ok === false && !pointsToFoundValue(outcome.error, json)) {
        misreported.push(`${pointer}: ${description}: ${JSON.stringify(outcome.error)}`);
      }
    }
    expect(undetected).toEqual([]);
    expect(misreported).toEqual([]);
  },
);

/** Kinds of tampering that the schema rejects: removing a required field, or setting a non-nullable one to null. */
const schemaRejected = new Set<string>();

/** Returns undefined if the schema already rejects the document. */
function verifyTampered(json: unknown, kind: string): CertificateResult | undefined {
  if (schemaRejected.has(kind)) return undefined;
  const parsed = anyAdmissionSchema.safeParse(json);
  if (parsed.success) return verifyAdmission(parsed.data);
  if (/: (null|removed)$/.test(kind)) schemaRejected.add(kind);
  return undefined;
}

/** Returns whether the value that the claim reports is really at the claim's pointer. */
function pointsToFoundValue({ pointer, found }: RefutedClaim, json: unknown): boolean {
  const actual = pointer === "" ? undefined : (getAtPointer(json, pointer) ?? null);
  return JSON.stringify(actual) === JSON.stringify(found);
}
