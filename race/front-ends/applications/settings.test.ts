import { expect, test } from "vitest";
import { type InputFlags, readInput } from "../race-input.ts";

const defaultFlags = { call: [], header: [], rule: [], restart: false, noSandbox: false };

function readTestInput(
  flags: Partial<InputFlags>,
  file?: string | Uint8Array,
  path = "races/shop.json",
) {
  const bytes = typeof file === "string" ? Buffer.from(file) : (file ?? new Uint8Array());
  const context = { read: () => ({ ok: true, value: bytes }) as const, error: () => undefined };
  return readInput(file === undefined ? undefined : path, { ...defaultFlags, ...flags }, context);
}

const file = {
  setup: "./migrate",
  prepare: "./login",
  serve: "./serve",
  headers: { Cookie: "a" },
  calls: {
    ana: { request: "POST /buy", headers: { "X-User": "ana" }, body: { n: 1 } },
    ben: "$ ./buy ben",
  },
  rules: { "select true": "select true" },
};

const json = JSON.stringify(file, undefined, 2);

test.for([
  ["UTF-8", json, "races/shop.json"],
  [
    "UTF-8 with a byte order mark and CRLF",
    `\uFEFF${json.replaceAll("\n", "\r\n")}`,
    "races/SHOP.JSON",
  ],
  ["UTF-16", Buffer.from(`\uFEFF${json}`, "utf16le"), "races/shop.json"],
] as const)(
  "a settings file in %s is equivalent to the same flags, and its commands run in the file's directory",
  ([, contents, path]) => {
    const flags = readTestInput({
      setup: "./migrate",
      prepare: "./login",
      serve: "./serve",
      call: ['ana: POST /buy {"n":1}', "ben: $ ./buy ben"],
      header: ["ana: X-User: ana", "Cookie: a"],
      rule: ["select true"],
    });
    expect(flags).toMatchObject({
      directory: ".",
      settings: { calls: [{ path: "/buy" }, { command: "./buy ben" }] },
    });
    expect(readTestInput({}, contents, path)).toEqual({
      ...flags,
      source: expect.anything(),
      directory: "races",
    });
  },
);

const twoCallFlags = { serve: "./serve", call: ["ana: GET /", "ben: GET /"] };

test.for([
  [{}, "missing argument <file>"],
  [{ serve: "./serve", call: ["ana: GET /"] }, "A race needs at least two calls."],
  [
    { ...twoCallFlags, call: ["POST /buy", "ben: GET /"] },
    "--call 'POST /buy': the call has no name.",
  ],
  [{ ...twoCallFlags, call: ["ana: GET /", "ana: GET /"] }, "Two calls are named ana."],
  [
    { ...twoCallFlags, call: ["ana: ./buy now", "ben: GET /"] },
    '--call ana: "./buy now" is neither a request',
  ],
  [
    { ...twoCallFlags, call: ["ana: GET http://localhost:1/", "ben: GET /"] },
    "Requests go only to the servers that yichus starts.",
  ],
  [{ call: twoCallFlags.call }, "ana is an HTTP request, so --serve must give"],
  [{ ...twoCallFlags, header: ["no colon"] }, "--header 'no colon': a header must have the form"],
  [{ ...twoCallFlags, header: ["A: 1\r\nB: 2"] }, "on one line"],
  [{ ...twoCallFlags, rule: ["select true; select false"] }, "a rule must be exactly one query"],
  [
    { ...twoCallFlags, rule: ["select /*anna.status*/0 = 200"] },
    "anna.status is not the status of a call",
  ],
  [
    { ...twoCallFlags, rule: ["select /*ana.stock*/0 = 1"] },
    "ana.stock is not the status of a call",
  ],
  [
    { ...twoCallFlags, call: ["a-1: GET /", "a-2: GET /"], rule: ["select /*a-1.status*/0 = 200"] },
    "needs a call name of letters",
  ],
  [{ call: ["ana: $ ./buy", "ben: $ ./buy"], header: ["X-User: 1"] }, "remove the headers"],
  [{ ...twoCallFlags, rule: ["select 'x"] }, "this quote is not closed"],
] as const)("the flags %j are rejected", ([flags, message]) => {
  expect(() => readTestInput(flags)).toThrow(message);
});

test.for([
  [
    '{"calls": {"ana": {"request": "PUT /", "body": [9007199254740993]}}}',
    "/calls/ana: 9007199254740993 is too large",
  ],
  ['{"calls": {}, }', "races/shop.json:1:15: "],
  ['{"calls": {"ana": "$ a", "ana": "$ b"}}', "races/shop.json:1:26: "],
  [JSON.stringify({ ...file, rule: "select true" }), /^races\/shop\.json: \/: .*"rule"/],
  [
    JSON.stringify({ ...file, calls: { ...file.calls, cy: { request: 1 } } }),
    "races/shop.json: /calls/cy/request: ",
  ],
  [
    JSON.stringify({ ...file, calls: { ...file.calls, cy: { request: "$ a", body: "" } } }),
    "/calls/cy: a command has no body.",
  ],
  [
    JSON.stringify({ ...file, serve: undefined }),
    "races/shop.json: ana is an HTTP request, so serve must give",
  ],
] as const)(
  "the settings file %s is rejected with the location of the error",
  ([text, message]) => {
    expect(() => readTestInput({}, text)).toThrow(message);
  },
);

test("flags that do not apply to the given file are rejected", () => {
  expect(() => readTestInput({ rule: ["select true"] }, json)).toThrow(
    "--rule cannot be combined with the file",
  );
  expect(() => readTestInput({ restart: true }, "-- setup", "a.sql")).toThrow(
    "--restart applies to an application",
  );
});
