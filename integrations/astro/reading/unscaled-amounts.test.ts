import { expect, test } from "vitest";
import { readColumnFormats, type TableFormat } from "./column-formats.ts";
import { listColumns } from "./table.ts";
import { checkFigureScale } from "./unscaled-amounts.ts";

const toFile = (document: object) => ({
  name: "result.json",
  bytes: Buffer.from(JSON.stringify(document)),
  sha256: "",
});

const admission = {
  schema: "yichus.admission/2",
  scale: 2,
  keys: [{ key: "1001", final: "2550", interval: { low: "-5", high: "9000" } }],
  operations: [
    {
      id: "7",
      input: { wallet: "1001", price: "450", grams: 70 },
      footprint: ["1001"],
      effects: [{ key: "1001", delta: "-450" }],
      why: [{ heldBy: { upTo: 3 }, admissibleIf: { amountAtMost: "12" } }],
    },
  ],
  components: [{ safeOrders: "6" }],
};
const money = (currency: string) => ({ currency, minor: "2550" });
const documents = {
  admission,
  unscaled: { ...admission, scale: undefined },
  wrapped: { first: admission },
  compact: {
    schema: "yichus.compact/1",
    scale: 2,
    operations: [
      ["7", 1, 0, "-450", 1, "450"],
      ["8", { why: [{ shortfall: "12" }] }],
    ],
  },
  newer: { ...admission, schema: "yichus.admission/9" },
  book: {
    schema: "evenly.book/2",
    currencies: [{ currency: "USD", exponent: 3 }],
    groups: [{ balances: [money("USD"), money("JPY")] }],
  },
  balances: { schema: "evenly.balances/1", groups: [{ balances: [money("HUF"), money("JPY")] }] },
  events: {
    schema: "evenly.events/2",
    events: [
      { total: money("EUR"), paidBy: [{ minor: "1" }], split: { shares: [{ weight: "2" }] } },
    ],
  },
  foreign: { schema: "shop/1", scale: 2, final: "2550", ...money("USD") },
};

function findFailure(check: () => unknown): string | undefined {
  try {
    check();
    return undefined;
  } catch (error) {
    return String(error);
  }
}

test.for<[keyof typeof documents, string, string | undefined]>([
  ["admission", "/keys/0/final", "25.50"],
  ["admission", "/keys/0/interval/low", "-0.05"],
  ["admission", "/keys/0/key", undefined],
  ["admission", "/operations/0/id", undefined],
  ["admission", "/operations/0/input/price", "4.50"],
  ["admission", "/operations/0/input/wallet", undefined],
  ["admission", "/operations/0/why/0/admissibleIf/amountAtMost", "0.12"],
  ["admission", "/operations/0/why/0/heldBy/upTo", undefined],
  ["admission", "/components/0/safeOrders", undefined],
  ["unscaled", "/keys/0/final", undefined],
  ["wrapped", "/first/keys/0/final", "25.50"],
  ["compact", "/operations/0/3", "-4.50"],
  ["compact", "/operations/0/1", undefined],
  ["book", "/groups/0/balances/0/minor", "2.550"],
  ["balances", "/groups/0/balances/0/minor", "25.50"],
  ["balances", "/groups/0/balances/1/minor", undefined],
  ["events", "/events/0/paidBy/0/minor", "0.01"],
  ["events", "/events/0/split/shares/0/weight", undefined],
  ["compact", "/operations/0/4", undefined],
  ["compact", "/operations/1/1/why/0/shortfall", "0.12"],
  ["newer", "/keys/0/final", "25.50"],
  ["foreign", "/minor", undefined],
])("a figure of %s at %s without a scale is refused as the amount %s", ([name, at, amount]) => {
  const failure = findFailure(() => checkFigureScale(toFile(documents[name]), at, undefined, "a"));
  expect(failure && /the amount (\S+)/.exec(failure)?.[1]).toBe(amount);
});

test("the message completes the figure's format, and the scale 0 is accepted", () => {
  const check = (format: object) => () =>
    checkFigureScale(toFile(admission), "/keys/0/final", format, "a");
  expect(check({ signDisplay: "always" })).toThrow(
    'format={{ signDisplay: "always", scale: -2, minimumFractionDigits: 2 }}',
  );
  expect(check({ maximumFractionDigits: 0 })).toThrow("{ maximumFractionDigits: 0, scale: -2 }");
  expect(check({ scale: 0 })).not.toThrow();
});

test.for<[keyof typeof documents, string, number, RegExp]>([
  ["admission", "/keys/0/final", -2, /^accepted$/],
  ["admission", "/keys/0/final", -3, /25.50 as 2550, so the scale -3 is wrong.*{{ scale: -2,/],
  ["admission", "/operations/0/input/price", -1, /the scale -1 is wrong/],
  ["admission", "/operations/0/input/grams", -3, /^accepted$/],
  ["unscaled", "/keys/0/final", -2, /^accepted$/],
  ["balances", "/groups/0/balances/1/minor", -2, /2550 as 2550.*{{ scale: 0,/],
])("a figure of %s at %s with the scale %i gives %s", ([name, at, scale, expected]) => {
  const failure = findFailure(() => checkFigureScale(toFile(documents[name]), at, { scale }, "a"));
  expect(failure ?? "accepted").toMatch(expected);
});

test.for<[keyof typeof documents, string, string[], TableFormat, RegExp]>([
  ["admission", "/keys", ["key", "final"], {}, /{{ final: { scale: -2, minimumFractionD/],
  ["admission", "/keys", ["final"], { scale: -2 }, /{{ final: { scale: -2/],
  ["admission", "/keys", ["final", "/interval/low"], { final: { scale: 0 } }, /0 }, "\/interval/],
  ["admission", "/keys/0/interval", ["name", "value"], {}, /{{ value: { scale: -2/],
  ["admission", "/keys", ["key"], {}, /^accepted$/],
  ["admission", "/keys", ["final"], { final: { scale: -2 } }, /^accepted$/],
  ["admission", "/keys", ["final"], { final: { scale: -3 } }, /-3 is wrong.*final: { scale: -2/],
  ["book", "/groups/0/balances", ["minor"], {}, /rows have different decimals/],
  ["book", "/groups/0/balances", ["minor"], { minor: { scale: -3 } }, /different decimals/],
])("a table of %s at %s with %j and %j gives %s", ([name, pointer, keys, format, expected]) => {
  const request = { pointer, columns: listColumns(keys), format };
  const failure = findFailure(() => readColumnFormats(toFile(documents[name]), request, "a"));
  expect(failure ?? "accepted").toMatch(expected);
});

test("the message for an operation's input says that it may be no amount, and how to show it unchanged", () => {
  expect(() => checkFigureScale(toFile(admission), "/operations/0/input/grams", {}, "a")).toThrow(
    /If that input is an amount, set format=.* set scale: 0 and useGrouping: false/,
  );
});

test("the message for a chart says that its baseline needs the scale too", () => {
  const request = { pointer: "/keys", columns: listColumns(["final"]), format: {} };
  const check = (baseline?: number) =>
    findFailure(() => readColumnFormats(toFile(admission), { ...request, baseline }, "a"));
  expect(check(30000)).toContain("baseline={30000} is not scaled");
  expect(check()).not.toContain("baseline");
});
