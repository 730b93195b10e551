import { valueAt } from "@receipts/formats/json/json-pointer.ts";
import { expect, test } from "vitest";
import * as z from "zod";
import { certify } from "./certificate.ts";
import { namedResult, onesThen, transfersResult } from "./results.testing.ts";
import { withValue } from "./tamperings.testing.ts";
import { certifiedText } from "./text.ts";

/** What the certificate says when a place of a result holds another value. */
test.for<readonly [string, string, unknown, string]>([
  ["by bounds", "/keys/0/interval/low", "171", '/keys/0/interval/low: found "171", expected "170"'],
  ["by bounds", "/keys/1/key", "A", '/keys/1/key: found "A", expected "another name"'],
  [
    "by bounds",
    "/keys/0/bounds/0/limit",
    "171",
    '/keys/0/bounds/0/limit: found "171", expected "a limit that 170 satisfies"',
  ],
  [
    "by bounds",
    "/keys/3/bounds/1/limit",
    "179",
    '/keys/3/bounds/1/limit: found "179", expected "a limit that 180 satisfies"',
  ],
  ["by bounds", "/operations/1/id", "t1", '/operations/1/id: found "t1", expected "another id"'],
  [
    "by bounds",
    "/operations/0/footprint",
    ["D"],
    '/operations/0/effects/0/key: found "A", expected "another key of the footprint"',
  ],
  [
    "by bounds",
    "/operations/0/effects/0/delta",
    "0",
    '/operations/0/effects/0/delta: found "0", expected "a change"',
  ],
  [
    "by bounds",
    "/operations/2/why/0/shortfall",
    "9",
    '/operations/2/why/0/shortfall: found "9", expected "10"',
  ],
  ["by bounds", "/admitted", ["t1"], '/admitted/1: found null, expected "t2"'],
  [
    "by bounds",
    "/mode",
    "maximum",
    '/operations/0/admittedIff/amountAtLeast: found "-150", expected "-145"',
  ],
  ["by bounds", "/price", null, '/price: found null, expected "a price"'],
  ["by bounds", "/replay/subsets/of", 6, '/replay/subsets/of: found 6, expected "1 to 5"'],
  [
    "largest set",
    "/mode",
    "greedy",
    '/operations/0/admittedIff/amountAtMost: found "50", expected "200"',
  ],
  [
    "of a sum",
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
    "none decided",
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
    "by a property",
    "/operations/0/why/0/property",
    "x",
    '/operations/0/why/0/property: found "x", expected "a property of the component"',
  ],
  [
    "in another order",
    "/components/0/safeOrders",
    "7",
    '/components/0/safeOrders: found "7", expected "1 to 6"',
  ],
  ["by bounds", "/price/admitted", 4, "/price/admitted: found 4, expected 3"],
  ["largest set", "/price/bestAnyOrder/size", 4, "/price/bestAnyOrder/size: found 4, expected 3"],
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
    "in another order",
    "/components/0/safeOrders",
    null,
    '/components/0/safeOrders: found null, expected "1 to 6"',
  ],
  [
    "in another order",
    "/components/0/candidates",
    [],
    '/components/0/candidates/0: found null, expected "t1"',
  ],
  [
    "refused by a rule",
    "/operations/1/effects",
    [{ key: "A", delta: "5" }],
    '/operations/1/effects/0: found {"key":"A","delta":"5"}, expected null',
  ],
  [
    "without handlers",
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
])("%s, %s as %s", async ([name, pointer, value, said]) => {
  const changed = withValue(JSON.parse(await namedResult(name)), pointer, value);
  expect(certifiedText(certify(JSON.stringify(changed)))).toBe(`Refuted at ${said}.\n`);
});

test.for([
  [32, "heldBy"],
  [32, "smallest"],
  [33, "heldBy"],
  [33, "smallest"],
] as const)("of %i holders, %s names each as long as they are 32", async ([count, part]) => {
  const result = await transfersResult(onesThen(count, `A>B:${201 - count}`));
  expect(certify(result)).toMatchObject({ ok: true });
  const json: unknown = JSON.parse(result);
  const pointer = `/operations/${count}/why/0/${part}`;
  const ids = Array.from({ length: count }, (_, at) => `t${at + 1}`);
  const { ids: named, ...counted } = z
    .looseObject({ ids: z.optional(z.array(z.string())) })
    .parse(valueAt(json, pointer));
  expect(named).toEqual(count === 32 ? ids : undefined);
  const other = count === 32 ? counted : { ...counted, ids };
  const changed = JSON.stringify(withValue(json, pointer, other));
  expect(certify(changed)).toMatchObject({ ok: false, claim: { pointer: `${pointer}/ids` } });
});
