import { getAtPointer } from "@receipts/formats/json/json-pointer.ts";
import { expect, test } from "vitest";
import * as z from "zod";
import { verifyCertificate } from "./certificate.ts";
import { formatCertificateResult } from "./format-result.ts";
import {
  getFixtureResult,
  getTransfersResult,
  repeatUnitTransfersBefore,
} from "./results.testing.ts";
import { withValue } from "./tamperings.testing.ts";

/**
 * Each case replaces one value in a result and checks the error message. It lists the fixture, the JSON pointer, the
 * new value and the message.
 */
test.for<readonly [string, string, unknown, string]>([
  [
    "deferrals by bounds",
    "/keys/0/interval/low",
    "171",
    '/keys/0/interval/low: found "171", expected "170"',
  ],
  ["deferrals by bounds", "/keys/1/key", "A", '/keys/1/key: found "A", expected "another name"'],
  [
    "deferrals by bounds",
    "/keys/0/bounds/0/limit",
    "171",
    '/keys/0/bounds/0/limit: found "171", expected "a limit that 170 satisfies"',
  ],
  [
    "deferrals by bounds",
    "/keys/3/bounds/1/limit",
    "179",
    '/keys/3/bounds/1/limit: found "179", expected "a limit that 180 satisfies"',
  ],
  [
    "deferrals by bounds",
    "/operations/1/id",
    "t1",
    '/operations/1/id: found "t1", expected "another id"',
  ],
  [
    "deferrals by bounds",
    "/operations/0/footprint",
    ["D"],
    '/operations/0/effects/0/key: found "A", expected "another key of the footprint"',
  ],
  [
    "deferrals by bounds",
    "/operations/0/effects/0/delta",
    "0",
    '/operations/0/effects/0/delta: found "0", expected "a change"',
  ],
  [
    "deferrals by bounds",
    "/operations/2/why/0/shortfall",
    "9",
    '/operations/2/why/0/shortfall: found "9", expected "10"',
  ],
  ["deferrals by bounds", "/admitted", ["t1"], '/admitted/1: found null, expected "t2"'],
  [
    "deferrals by bounds",
    "/mode",
    "maximum",
    '/operations/0/admittedIff/amountAtLeast: found "-150", expected "-145"',
  ],
  ["deferrals by bounds", "/price", null, '/price: found null, expected "a price"'],
  [
    "deferrals by bounds",
    "/replay/subsets/of",
    6,
    '/replay/subsets/of: found 6, expected "1 to 5"',
  ],
  [
    "maximum mode",
    "/mode",
    "greedy",
    '/operations/0/admittedIff/amountAtMost: found "50", expected "200"',
  ],
  [
    "a sum bound",
    "/operations/1/effects",
    [
      { key: "A", delta: "-30" },
      { key: "C", delta: "30" },
    ],
    '/operations/1/effects: found [{"key":"A","delta":"-30"},{"key":"C","delta":"30"}], expected "-30 on a-and-b as well"',
  ],
  [
    "drift in the witness",
    "/replay/drift/id",
    null,
    '/operations/0/about/operation: found "t1", expected null',
  ],
  [
    "drift in the witness",
    "/replay/drift/got",
    "60",
    '/replay/drift/got: found "60", expected "another balance"',
  ],
  [
    "drift to an unknown key",
    "/replay/drift/key",
    "A",
    '/replay/drift/expected: found null, expected "199"',
  ],
  [
    "all inconclusive",
    "/operations/0/reason",
    "model drift",
    '/operations/0/reason: found "model drift", expected "another reason, since there was no drift"',
  ],
  [
    "unclassified write",
    "/operations/0/about",
    {},
    '/operations/0/about/operation: found null, expected "a handler"',
  ],
  [
    "unknown key and broken bound",
    "/operations/1/about/violated",
    [],
    '/operations/1/about/violated/0: found null, expected "non-negative"',
  ],
  [
    "deferrals by a property",
    "/operations/0/why/0/property",
    "x",
    '/operations/0/why/0/property: found "x", expected "a property of the component"',
  ],
  [
    "a reordered witness",
    "/components/0/safeOrders",
    "7",
    '/components/0/safeOrders: found "7", expected "1 to 6"',
  ],
  ["deferrals by bounds", "/price/admitted", 4, "/price/admitted: found 4, expected 3"],
  ["maximum mode", "/price/bestAnyOrder/size", 4, "/price/bestAnyOrder/size: found 4, expected 3"],
  [
    "broken property",
    "/operations/0/about/key",
    "C",
    '/operations/0/about/key: found "C", expected "a key of the footprint"',
  ],
  [
    "unknown key and broken bound",
    "/operations/1/about/key",
    "D",
    '/operations/1/about/key: found "D", expected "C"',
  ],
  [
    "a reordered witness",
    "/components/0/safeOrders",
    null,
    '/components/0/safeOrders: found null, expected "1 to 6"',
  ],
  [
    "a reordered witness",
    "/components/0/candidates",
    [],
    '/components/0/candidates/0: found null, expected "t1"',
  ],
  [
    "rejections by a rule",
    "/operations/1/effects",
    [{ key: "A", delta: "5" }],
    '/operations/1/effects/0: found {"key":"A","delta":"5"}, expected null',
  ],
  [
    "no handlers",
    "/replay/status",
    "verified",
    '/replay/status: found "verified", expected "not run"',
  ],
  [
    "drift of a given state",
    "/replay/drift/expected",
    "1",
    '/replay/drift/expected: found "1", expected "50"',
  ],
  [
    "drift to an unknown key",
    "/replay/drift/expected",
    "7",
    '/replay/drift/expected: found "7", expected null',
  ],
  [
    "drift of a given state",
    "/operations/0",
    {
      id: "t1",
      operation: "transfer",
      input: {},
      footprint: ["A", "B"],
      effects: [],
      verdict: "refused",
      rule: "any",
    },
    '/operations/0/verdict: found "refused", expected "inconclusive"',
  ],
])(
  'refutes the fixture result "%s" when %s is changed to %s',
  async ([name, pointer, value, message]) => {
    const changed = withValue(JSON.parse(await getFixtureResult(name)), pointer, value);
    expect(formatCertificateResult(verifyCertificate(JSON.stringify(changed)))).toBe(
      `Refuted at ${message}.\n`,
    );
  },
);

test.for([
  [32, "heldBy"],
  [32, "smallest"],
  [33, "heldBy"],
  [33, "smallest"],
] as const)(
  "with %i operations debiting a key, a deferral's `%s` field must list their ids only if there are at most 32",
  async ([count, part]) => {
    const result = await getTransfersResult(repeatUnitTransfersBefore(count, `A>B:${201 - count}`));
    expect(verifyCertificate(result)).toMatchObject({ ok: true });
    const json: unknown = JSON.parse(result);
    const pointer = `/operations/${count}/why/0/${part}`;
    const ids = Array.from({ length: count }, (_, index) => `t${index + 1}`);
    const { ids: listedIds, ...withoutIds } = z
      .looseObject({ ids: z.optional(z.array(z.string())) })
      .parse(getAtPointer(json, pointer));
    expect(listedIds).toEqual(count === 32 ? ids : undefined);
    const tampered = count === 32 ? withoutIds : { ...withoutIds, ids };
    const changed = JSON.stringify(withValue(json, pointer, tampered));
    expect(verifyCertificate(changed)).toMatchObject({
      ok: false,
      error: { pointer: `${pointer}/ids` },
    });
  },
);
