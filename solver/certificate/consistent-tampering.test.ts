import { expect, test } from "vitest";
import { verifyCertificate } from "./certificate.ts";
import { getFixtureResult, getTransfersResult } from "./results.testing.ts";
import { withValue } from "./tamperings.testing.ts";

const emptyIdSet = { count: 0, ids: [] };

const forgedBoundExplanation = {
  bound: "non-negative",
  key: "A",
  limit: "0",
  initial: "200",
  headroom: "200",
  need: "3",
  shortfall: "1",
  heldBy: { side: "debits", upTo: 0, total: "0", ids: [] },
  smallest: emptyIdSet,
  repair: null,
  admissibleIf: { depositAtLeast: "1", amountAtMost: "200" },
};

const emptyComponent = {
  keys: [],
  properties: [],
  candidates: [],
  searched: true,
  admitted: [],
  order: [],
  safeOrders: null,
  allOrders: null,
};

const forgedDeferral = {
  id: "t3",
  operation: "transfer",
  input: {},
  footprint: ["D", "A"],
  effects: [
    { key: "D", delta: "-2" },
    { key: "A", delta: "2" },
  ],
  path: "search",
  verdict: "deferred",
  why: [{ property: "d-stays-even", component: 0, with: [], smallest: emptyIdSet, repair: null }],
  fitsAfterWrite: false,
};

/**
 * Each case makes mutually consistent edits, so that only one impossible value reveals the tampering. A case lists its
 * title, the fixture, the edits by JSON pointer, the pointer that must be refuted and, optionally, the expected value.
 */
test.for<readonly [string, string, Readonly<Record<string, unknown>>, string, string?]>([
  [
    "a duplicate key, even if its name equals the text that describes the expected value",
    "all admitted",
    { "/keys/2/key": "another name", "/keys/3/key": "another name" },
    "/keys/3/key",
  ],
  [
    "a verdict for an operation whose key violates a bound initially",
    "all admitted",
    { "/keys/3/bounds/0/limit": "151", "/keys/3/independentIff/initialAtLeast": "151" },
    "/operations/2/verdict",
    "inconclusive",
  ],
  [
    "a verdict for an operation on an unknown key",
    "all admitted",
    { "/operations/0/footprint": ["A", "B", "Z"] },
    "/operations/0/footprint/2",
  ],
  [
    "an effect on an unknown key",
    "all inconclusive",
    { "/operations/0/effects": [{ key: "X", delta: "1" }] },
    "/operations/0/effects/0/key",
  ],
  [
    "a sum that includes an unknown key",
    "a sum bound",
    { "/keys/4/sumOf": ["A", "B", "Z"] },
    "/keys/4/sumOf/2",
  ],
  [
    "an unknown key in an operation that is reported as violating a bound",
    "unknown key and broken bound",
    { "/operations/1/footprint": ["C", "D", "Z"] },
    "/operations/1/footprint/2",
  ],
  [
    "a deferral despite sufficient headroom",
    "none admitted",
    {
      "/keys/0/initial": "300",
      "/keys/0/final": "300",
      "/keys/0/interval": { low: "300", high: "300" },
      "/operations/0/admittedIff/amountAtMost": "300",
      "/operations/0/fitsAfterWrite": true,
    },
    "/operations/0/why/0",
  ],
  [
    "a deferral blamed on a bound instead of a property",
    "deferrals by a property",
    { "/operations/0/why": [forgedBoundExplanation] },
    "/operations/0/why",
    "a property, since no bound is broken",
  ],
  [
    "an empty component",
    "deferrals by bounds",
    { "/components": [emptyComponent] },
    "/components/0/candidates",
    "other operations, in arrival order",
  ],
  [
    "a witness order that includes an operation that was not admitted",
    "a conflict between two operations",
    { "/components/0/order": ["t1", "t9"] },
    "/components/0/order/1",
  ],
  [
    "a component with a missing candidate",
    "a conflict between two operations",
    { "/components/0/candidates": ["t2"] },
    "/components/0/candidates/0",
  ],
  [
    "a verdict in a component that was not searched",
    "an exhausted search bound",
    {
      "/operations/2": forgedDeferral,
      "/keys/3/independentIff/initialAtLeast": "2",
    },
    "/operations/2/verdict",
    "another verdict",
  ],
  [
    "a drift after an operation that is not in the batch",
    "drift in reverse",
    { "/replay/drift/after": ["t9"], "/replay/drift/step": 2 },
    "/replay/drift/after/0",
  ],
  [
    "a drift whose operation is listed as its own predecessor",
    "drift in reverse",
    { "/replay/drift/after": ["t2"], "/replay/drift/step": 2 },
    "/replay/drift/after/0",
  ],
  [
    "an initial-state drift that lists preceding operations",
    "drift at the start",
    { "/replay/drift/after": ["t1"] },
    "/replay/drift/after/0",
  ],
  [
    "a component that reads an unknown key",
    "a conflict between two operations",
    { "/components/0/keys": ["D", "Z"] },
    "/components/0/keys/1",
  ],
  [
    "an operation in two components",
    "two components",
    {
      "/components/0/keys": ["C", "D"],
      "/components/0/candidates": ["t1", "t3", "t5"],
      "/components/0/admitted": ["t1", "t5"],
      "/components/0/order": ["t1", "t5"],
      "/components/0/allOrders": "2",
    },
    "/components/1/candidates",
    "other operations, in arrival order",
  ],
  [
    "a sum whose name differs from its bound's",
    "a sum bound",
    { "/keys/4/bounds/0/name": "x" },
    "/keys/4/key",
  ],
  [
    "a sum with a wrong initial value",
    "a sum bound",
    { "/keys/4/initial": "261" },
    "/keys/4/initial",
  ],
  [
    "a wrong effect on a sum",
    "a sum bound",
    { "/operations/1/effects/2/delta": "-31" },
    "/operations/1/effects/2/delta",
  ],
  [
    "a drifted replay that is marked as verified",
    "drift in reverse",
    { "/replay/status": "verified" },
    "/replay/status",
  ],
  [
    "more replayed orders than the drift allows",
    "drift in reverse",
    { "/replay/orders": 3 },
    "/replay/orders",
  ],
  [
    "a wrong step number for a drift",
    "drift in reverse",
    { "/replay/drift/step": 2 },
    "/replay/drift/step",
  ],
  [
    "a drift attributed to the wrong handler",
    "drift in reverse",
    { "/replay/drift/operation": "look" },
    "/replay/drift/operation",
  ],
  [
    "a drift of an operation that is not in the batch",
    "drift in reverse",
    {
      "/replay/drift/id": "t9",
      "/operations/0/about/operation": "t9",
      "/operations/1/about/operation": "t9",
    },
    "/replay/drift/id",
    "an operation of the batch",
  ],
  [
    "more replayed steps than the drift allows",
    "drift in the witness",
    { "/replay/steps": 2 },
    "/replay/steps",
  ],
])("certificate verification refutes %s", async ([, name, edits, pointer, expected]) => {
  let json: unknown = JSON.parse(await getFixtureResult(name));
  for (const [editPointer, value] of Object.entries(edits))
    json = withValue(json, editPointer, value);
  const claim = { pointer, ...(expected === undefined ? {} : { expected }) };
  expect(verifyCertificate(JSON.stringify(json))).toMatchObject({ ok: false, error: claim });
});

const repeat = (count: number, transfer: string): string =>
  Array.from({ length: count }, () => transfer).join(" ");
const oneLargeThenManySmallTransfers = `A>B:150 ${repeat(17, "A>B:10")}`;
const multiKeyConflicts = `${repeat(6, "A>D:9")} ${repeat(6, "A>B:30")} ${repeat(6, "B>D:10")}`;

/**
 * Checks the set sizes in the result's `price` field, the cost of the guarantees, when there are too many operations
 * to enumerate every subset.
 */
test.for([
  [
    "an any-order size above the proven maximum",
    oneLargeThenManySmallTransfers,
    "maximum",
    "bestAnyOrder",
    18,
  ],
  [
    "a fixed-order size below the any-order size",
    oneLargeThenManySmallTransfers,
    "greedy",
    "bestFixedOrder",
    16,
  ],
  ["an upper bound below the admitted count", multiKeyConflicts, "maximum", "bestAnyOrder", 9],
  ["a size above the number of operations", multiKeyConflicts, "maximum", "bestFixedOrder", 19],
] as const)(
  "certificate verification refutes a report of maximum set sizes that has %s",
  async ([, transfers, mode, sizeField, size]) => {
    const result = await getTransfersResult(transfers, { mode });
    expect(verifyCertificate(result)).toMatchObject({ ok: true });
    const pointer = `/price/${sizeField}/size`;
    const changed = JSON.stringify(withValue(JSON.parse(result), pointer, size));
    expect(verifyCertificate(changed)).toMatchObject({ ok: false, error: { pointer } });
  },
);
