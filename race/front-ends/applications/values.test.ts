import { expect, test } from "vitest";
import { fillValues } from "./fill-values.ts";
import { type ApplicationFlags, parseSettingsFlags } from "./settings.ts";
import { parseValues } from "./values.ts";

test.for([
  ["A=1\nB=x=y\n", { A: "1", B: "x=y" }],
  ["# tokens\r\n\r\n export A = 1 \r\nA=2\r\n", { A: "2" }],
  [`A="a b"\nB='null'\nC=""\nD="a'`, { A: "a b", B: "null", C: "", D: `"a'` }],
] as const)("the values file %j is parsed", ([text, expected]) => {
  expect(Object.fromEntries(parseValues(text))).toEqual(expected);
});

test.for([
  ["A=1\nsecond line of a token", "line 2: expected NAME=value"],
  ["a-b=1", "line 1: expected NAME=value"],
  ["A=\0", "line 1: expected NAME=value"],
  ["TOKEN=", "TOKEN is empty"],
  ["TOKEN=null", 'write TOKEN="null"'],
  ["DATABASE_URL=x", "reserves the name DATABASE_URL"],
  ["PGHOSTADDR=x", "reserves the name PGHOSTADDR"],
] as const)("the values file %j is rejected", ([text, message]) => {
  expect(() => parseValues(text)).toThrow(message);
});

const value = 'a"&/ {{N}}';

function fill(
  call: string,
  flags: Partial<ApplicationFlags> = {},
  values = { V: value, N: "7" } as object,
) {
  const settings = parseSettingsFlags({
    serve: "./serve",
    call: [`ana: ${call}`, "ben: GET /"],
    header: [],
    rule: [],
    ...flags,
  });
  return fillValues(settings, new Map(Object.entries(values)));
}

test.for([
  ["GET /{{V}}?n={{N}}", [], { path: `/${encodeURIComponent(value)}?n=7` }],
  ['POST / {"v":"{{V}}","n":{{ N }}}', [], { body: JSON.stringify({ v: value, n: 7 }) }],
  ["POST / v={{V}}", [], { body: `v=${encodeURIComponent(value)}` }],
  ["POST / {{V}}", [], { body: value }],
  ["POST / <a>{{V}}</a>", ["Content-Type: text/xml"], { body: `<a>${value}</a>` }],
  ["GET /", ["X: Bearer {{V}}"], { headers: [["x", `Bearer ${value}`]] }],
  ["$ ./buy", ["X: {{N}}"], { headers: [["x", "7"]] }],
] as const)(
  "a value in the call %s with the headers %j is escaped for its place",
  ([call, header, expected]) => {
    expect(fill(call, { header }).calls[0]).toMatchObject(expected);
  },
);

test.for([
  ["GET /{{TYPO}}", {}, undefined, "ana: {{TYPO}} has no value (defined: V, N)"],
  ["GET /{{V}}", { prepare: "./login" }, {}, "{{V}} has no value (defined: none)"],
  ["GET /", { header: ["X: {{V}}"] }, { V: "山" }, "ana: a header must have the form"],
  ["$ ./buy {{V}}", {}, undefined, "Write $V."],
  [
    "GET /",
    { rule: ["select '{{V}}' <> ''"] },
    undefined,
    "replaced only in paths, headers and bodies",
  ],
  [
    "GET /",
    { prepare: "./login", serve: undefined, call: ["a: $ a", "b: $ b"] },
    {},
    "so --serve must give",
  ],
] as const)("the call %s with the flags %j is rejected", ([call, flags, values, message]) => {
  expect(() => fill(call, flags, values)).toThrow(message);
});

test("a race that passes no values sends {{NAME}} as it is, with a note", () => {
  expect(fill("POST / Dear {{name}}", {}, {})).toMatchObject({
    calls: [{ body: "Dear {{name}}" }, {}],
    notes: [expect.stringContaining("ana sent {{name}} as it is")],
  });
});
