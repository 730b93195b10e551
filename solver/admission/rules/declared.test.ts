import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { compile } from "../../bosatsu/compile.ts";
import { verifyCertificate } from "../../certificate/certificate.ts";
import { admitWithText } from "../cases/demo.testing.ts";
import { convertRules } from "./convert-rules.ts";
import { readDeclaration } from "./declaration.ts";

const rules = `{
  "operations": {
    "move": {"takes": ["from"], "adds": ["to"], "amount": "size", "notes": ["by"]},
    "visit": {"adds": ["to"]}
  },
  "limits": {
    "floor": {"atLeast": 0},
    "cap \${of} \\"b\\"": {"atMost": 9, "key": "b"},
    "all": {"atMost": "20", "sumOf": ["a", "b"]}
  },
  "newKeys": 1
}`;

test("operations declared as JSON rules are decided, explained and certified without handlers", async () => {
  const converted = await convertRules({ path: "rules.json", text: rules });
  if (!converted.ok) throw new Error(converted.error);
  const source = converted.value;
  const batch = {
    path: "batch.csv",
    text: "id,operation,from,to,size,by\nm1,move,a,b,5,ann\nm2,move,a,b,2,\nv,visit,,c,,\nm3,move,a,b,-1,\nm4,move,a,c,8,\n",
  };
  const submission = {
    sources: [source],
    isDeclared: true,
    batch,
    state: { path: "s.csv", text: "key,balance\na,10\nb,3\n" },
    nextState: "next.csv",
    tables: () => import("../tables.ts"),
    options: { lints: "error", searchBound: 8 },
  } as const;
  const outcome = await admitWithText(submission);
  expect(outcome).toMatchObject({
    status: 0,
    diagnostics: [],
    nextState: "key,balance\na,5\nb,8\nc,2\n",
  });
  const { result, text } = outcome;
  const document = JSON.parse(result ?? "");
  expect(document).toMatchObject({
    schema: "yichus.admission/2",
    handlers: "none",
    replay: { status: "not run", orders: 0 },
    admitted: ["m1", "v"],
  });
  expect(text).toContain(
    'm3 is refused regardless of balances: it fails the requirement "size above 0".',
  );
  expect(text).toContain(`m2 is deferred by cap \${of} "b" (b at most 9)`);
  expect(verifyCertificate(result ?? "")).toMatchObject({ ok: true });
});

test.each([
  ["{", "1:2: expected a key in double quotes, found end of input"],
  [
    '{"operations": {"a": {"takes": ["k"], "amounts": "x"}}}',
    " at /operations/a: unknown field amounts",
  ],
  [
    '{"operations": {"a": {"amount": "x"}}}',
    " at /operations/a: expected at least one field in takes or adds",
  ],
  [
    '{"operations": {"a": {"adds": ["k"], "allowZero": "yes"}}}',
    " at /operations/a/allowZero: expected true or false",
  ],
  ['{"operations": {}}', " at /operations: expected at least one operation"],
  [
    '{"operations": {"a": {"adds": ["k"]}}, "limits": {"a": {}}}',
    " at /limits/a: expected either atLeast or atMost",
  ],
  [
    '{"operations": {"a": {"adds": ["k"], "amount": "k"}}}',
    " at /operations/a: expected an amount field that is not also in takes, adds or notes",
  ],
  [
    '{"operations": {"a": {"adds": ["k"]}}, "newKeys": 0.25}',
    ' at /newKeys: "0.25" is not an integer; for decimal amounts, pass --scale 2 (the option scale)',
  ],
])("rejects the invalid rules %s and reports the location", (text, message) => {
  expect(readDeclaration(text)).toEqual({ ok: false, error: message });
});

test.each([
  [{ inc: { adds: ["k"] } }, "/operations/inc: the name inc is reserved; rename the operation"],
  [{ a: { adds: ["now"] } }, "/operations/a: the name now is reserved; rename the field"],
  [
    { top_up: { adds: ["k"] }, topUp: { adds: ["k"] } },
    "/operations/topUp: the name is too similar to top_up; rename one of them",
  ],
])("a name that breaks the generated program is reported: %j", async (operations, message) => {
  const text = JSON.stringify({ operations });
  expect(await convertRules({ path: "r.json", text })).toEqual({
    ok: false,
    error: `r.json: at ${message}.`,
  });
});

test("a reserved name is accepted if the generated program does not use it", async () => {
  const text = '{"operations": {"inc": {"takes": ["k"]}}}';
  expect(await convertRules({ path: "r.json", text })).toMatchObject({
    ok: true,
    value: { path: "r.json" },
  });
});

test("every example in the manual of JSON rules compiles", async () => {
  const examples = [
    ...readFileSync("docs/admit/rules.md", "utf8").matchAll(/```json\n([^`]*)```/g),
  ];
  expect(examples).not.toEqual([]);
  for (const [, text = ""] of examples) {
    const converted = await convertRules({ path: "r.json", text }, { hasDatabase: true });
    if (!converted.ok) throw new Error(converted.error);
    expect(compile([converted.value], { lints: "error" }).failed).toBe(false);
  }
});

const spend = { spend: { takes: ["k"] } };

test.each([
  [
    { operations: spend, limits: { a: { atLeast: { sql: "-credit" } } } },
    '/limits/a: "sql" is evaluated on a row of a table; use these rules with yichus admit --database',
  ],
  [
    { operations: spend, limits: { a: { atLeast: 0, except: { sql: "b" } } } },
    '/limits/a: "sql" is evaluated',
  ],
  [{ operations: spend, conditions: { a: { sql: "b" } } }, '/conditions/a: "sql" is evaluated'],
  [{ operations: spend, limits: { a: { atLeast: "-credit" } } }, 'as in {"sql": "-credit_limit"}'],
  [
    { operations: spend, limits: { a: { atLeast: { sql: "b" }, sumOf: ["k"] } } },
    "a sum has no row",
  ],
  [
    { operations: spend, limits: { a: { atLeast: 0, key: "k", except: [] } } },
    "without key or sumOf",
  ],
  [{ operations: { a: { takes: ["k"], legs: [{ adds: ["k"] }] } } }, "either legs, or takes"],
  [
    { operations: { a: { legs: [{ amount: "n" }] } } },
    "/operations/a/legs/0: expected at least one field",
  ],
  [{ operations: { a: { takes: ["k/c"], adds: ["k"] } } }, "keys have 2 and 1 parts"],
  [{ operations: { a: { takes: ["k/"] } } }, "/operations/a/takes/0: expected a name"],
  [
    { operations: { a: { takes: ["k/c"] } }, limits: { a: { atLeast: 0, except: ["k"] } } },
    '"k" is not a key',
  ],
  [{ operations: { a: { takes: ["k.a"], amount: "n.b" } } }, "one amount is used with two lists"],
  [
    { operations: { a: { takes: ["k.a"], amount: "k" } } },
    "the field k is used as list and as amount",
  ],
  [
    { operations: { a: { takes: ["k/c"], amount: "c" } } },
    "the field c is used as key and as amount",
  ],
])("rejects the rules %j", async (invalidRules, message) => {
  expect(await convertRules({ path: "r.json", text: JSON.stringify(invalidRules) })).toEqual({
    ok: false,
    error: expect.stringContaining(message),
  });
});

const carts = [
  {
    id: "c1",
    items: [
      { sku: "tea", quantity: 1.5, gift: "yes" },
      { sku: "tea", quantity: 1 },
    ],
  },
  {
    id: "c2",
    items: [
      { sku: "jam", quantity: 1 },
      { sku: "tea", quantity: 1 },
    ],
  },
  { id: "c3", items: [] },
  { id: "c4", items: [{ sku: "jam", quantity: 0 }] },
  { id: "c5", items: [{ sku: "air", quantity: 7 }] },
];

test.each([
  [
    "batch.json",
    JSON.stringify(carts.map(({ id, items }) => ({ id, operation: "checkout", input: { items } }))),
  ],
  [
    "batch.csv",
    `id,items\n${carts.map(({ id, items }) => `${id},"${JSON.stringify(items).replaceAll('"', '""')}"\n`).join("")}`,
  ],
])(
  "a cart in %s is scaled, and applied whole or not at all, without a database",
  async (path, text) => {
    const checkout = {
      takes: ["items.sku"],
      adds: ["'$.{sold}'"],
      amount: "items.quantity",
      notes: ["items.gift"],
    };
    const cartRules = {
      operations: { checkout },
      limits: { stock: { atLeast: 0, except: ["air"] } },
    };
    const layout = { scale: 1 };
    const converted = await convertRules(
      { path: "r.json", text: JSON.stringify(cartRules) },
      layout,
    );
    if (!converted.ok) throw new Error(converted.error);
    const outcome = await admitWithText({
      sources: [converted.value],
      isDeclared: true,
      batch: { path, text },
      state: { path: "s.csv", text: "key,balance\ntea,3.0\njam,1.0\nair,0.0\n$.{sold},0.0\n" },
      nextState: "next.csv",
      layout,
      tables: () => import("../tables.ts"),
      options: { lints: "error", searchBound: 8 },
    });
    expect(outcome).toMatchObject({
      nextState: "key,balance\n$.{sold},9.5\nair,-7.0\njam,1.0\ntea,0.5\n",
    });
    const { result = "" } = outcome;
    expect(verifyCertificate(result)).toMatchObject({ ok: true });
    expect(JSON.parse(result).operations).toMatchObject([
      { verdict: "admitted" },
      { verdict: "deferred" },
      { rule: "an amount above 0" },
      { rule: "items.quantity above 0" },
      { verdict: "admitted" },
    ]);
  },
);

test("allowZero admits zero amounts without a database, but no negative amount and no empty list", async () => {
  const operations = {
    pay: { takes: ["k"], amount: "n", allowZero: true },
    cart: { takes: ["items.k"], amount: "items.n", allowZero: true },
  };
  const text = JSON.stringify({ operations, limits: { floor: { atLeast: 0 } } });
  const converted = await convertRules({ path: "r.json", text });
  if (!converted.ok) throw new Error(converted.error);
  const batch = [
    ...[0, -1, 2, 9].map((n) => ({ operation: "pay", input: { k: "a", n } })),
    { operation: "cart", input: { items: [{ k: "a", n: 0 }] } },
    { operation: "cart", input: { items: [] } },
  ].map((each, index) => ({ id: `o${index}`, ...each }));
  const outcome = await admitWithText({
    sources: [converted.value],
    isDeclared: true,
    batch: { path: "batch.json", text: JSON.stringify(batch) },
    state: { path: "s.csv", text: "key,balance\na,3\n" },
    nextState: "next.csv",
    tables: () => import("../tables.ts"),
    options: { lints: "error", searchBound: 8 },
  });
  expect(outcome).toMatchObject({ nextState: "key,balance\na,1\n" });
  const { result = "" } = outcome;
  expect(verifyCertificate(result)).toMatchObject({ ok: true });
  expect(JSON.parse(result).operations).toMatchObject([
    { verdict: "admitted" },
    { rule: "n at least 0" },
    { verdict: "admitted" },
    { verdict: "deferred" },
    { verdict: "admitted" },
    { rule: "at least one item" },
  ]);
});

test.for([
  [{ atLeast: 50, check: "after" }, false],
  [{ atMost: 9, check: "after" }, false],
  [{ atLeast: 10, check: "after" }, true],
  [{ atLeast: 50 }, true],
] as const)("with newKeys 10, whether the limit %j is accepted: %s", async ([limit, ok]) => {
  const text = JSON.stringify({
    operations: { a: { adds: ["k"] } },
    limits: { limit },
    newKeys: 10,
  });
  const error = expect.stringContaining(
    'at /newKeys: a new key would start beyond the limit "limit"',
  );
  expect(await convertRules({ path: "r.json", text })).toMatchObject(ok ? { ok } : { error });
});
