import { expect, test } from "vitest";
import { verifyCertificate } from "./certificate.ts";
import { formatCertificateResult } from "./format-result.ts";
import {
  getFixtureResult,
  getTransfersResult,
  repeatUnitTransfersBefore,
} from "./results.testing.ts";

const commonClaims = [
  "the file digests, the mode and the search bound",
  "the initial keys, balances and bounds",
  "the arrival order, footprints and effects of the operations",
];
const replayClaim = "the behavior of the handlers during replay";
const searchClaims = [
  "that the set sizes under price are achievable and maximal",
  "that the properties hold in the given order, the number of safe orders, and the deferrals due to properties",
];
const driftClaim = "which operations were searched together before drift invalidated the decision";

test.for<readonly [string, readonly string[]]>([
  ["an empty batch", [replayClaim]],
  ["all admitted", [replayClaim]],
  ["all inconclusive", []],
  ["carried", ["the age of each carried operation", replayClaim]],
  ["unknown key and broken bound", [replayClaim]],
  ["broken sum", [replayClaim]],
  ["broken property", ["that the initial state violates a property", replayClaim]],
  ["unclassified write", ["which handlers can write the state"]],
  ["no implementing write", ["which handlers can write the state", replayClaim]],
  ["rejections by a rule", ["that the domain rules refuse these operations", replayClaim]],
  ["no handlers", []],
  ["two components", [...searchClaims, replayClaim]],
  ["drift in reverse", [driftClaim, replayClaim]],
  ["drift in the witness", [...searchClaims.slice(1), driftClaim, replayClaim]],
])(
  "certificate verification lists the claims that only a rerun can confirm, for a result with: %s",
  async ([name, extraClaims]) => {
    const verification = verifyCertificate(await getFixtureResult(name));
    expect(verification).toMatchObject({
      ok: true,
      value: { rerun: [...commonClaims, ...extraClaims] },
    });
  },
);

test("the certificate report gives the number of verified claims, then lists those that need a rerun", async () => {
  const verification = verifyCertificate(await getFixtureResult("all admitted"));
  expect(verification).toEqual({
    ok: true,
    value: { checked: 71, rerun: [...commonClaims, replayClaim] },
  });
  expect(formatCertificateResult(verification)).toBe(
    `71 claims hold. Only a rerun can verify the following:\n- ${[...commonClaims, replayClaim].join("\n- ")}\n`,
  );
});

test.for([12, 13])(
  "with %i operations, verifying the reported maximum set sizes needs a rerun only if there are more than 12",
  async (count) => {
    const verification = verifyCertificate(
      await getTransfersResult(repeatUnitTransfersBefore(count - 1, "B>A:1")),
    );
    const [priceClaim] = searchClaims;
    const extraClaims = count === 12 ? [replayClaim] : [priceClaim, replayClaim];
    expect(verification).toMatchObject({
      ok: true,
      value: { rerun: [...commonClaims, ...extraClaims] },
    });
  },
);
