import { expect, test } from "vitest";
import type { ExactJson } from "../json/exact-json.ts";
import { decodeDeferred, encodeDeferred } from "./deferred.ts";
import { deferredSchema, deferredV3Schema } from "./deferred-schema.ts";

const input = new Map<string, ExactJson>([
  ["10", 9007199254740993n],
  ["9", ["x", null, true, 1.5]],
  ["__proto__", new Map()],
]);

test("a queue of deferred operations round-trips without loss", () => {
  const operations = [
    { id: "t1", operation: "transfer", input, age: 1 },
    { id: "é\n", operation: "transfer", input: [], age: 12 },
  ];
  const text = encodeDeferred(operations);
  expect(decodeDeferred(text)).toEqual({ ok: true, value: { operations } });
  expect(deferredSchema.safeParse(JSON.parse(text)).error).toBeUndefined();
  expect(deferredSchema.safeParse(JSON.parse(text.replace('"age": 12', '"age": 0'))).success).toBe(
    false,
  );
  expect(text).toBe(`{
  "schema": "yichus.deferred/1",
  "operations": [
    {
      "id": "t1",
      "operation": "transfer",
      "input": {
        "10": 9007199254740993,
        "9": [
          "x",
          null,
          true,
          1.5
        ],
        "__proto__": {}
      },
      "age": 1
    },
    {
      "id": "é\\n",
      "operation": "transfer",
      "input": [],
      "age": 12
    }
  ]
}
`);
});

test("a deferred-operations queue that records earlier batches round-trips unchanged and matches its published schema", () => {
  const state = { next: "a".repeat(64), spent: "b".repeat(64) };
  const history = { batches: 2, scale: 2, admitted: ["t1", "row 2"] };
  const text = encodeDeferred([], { ...history, state });
  expect(decodeDeferred(text)).toEqual({ ok: true, value: { operations: [], state, history } });
  expect(deferredV3Schema.safeParse(JSON.parse(text)).error).toBeUndefined();
});

test.for([
  ["{", ""],
  ["[]", "/schema"],
  ['{"schema": "yichus.deferred/4"}', "/schema"],
  ['{"schema": "yichus.deferred/2"}', "/state"],
  ['{"schema": "yichus.deferred/3", "state": {"last": "a"}}', "/state"],
  ['{"schema": "yichus.deferred/3", "batches": 1, "scale": 0, "admitted": [1]}', "/admitted"],
  ['{"schema": "yichus.deferred/1", "more": 1}', ""],
  ['{"schema": "yichus.deferred/1", "operations": {}}', "/operations"],
  [
    '{"schema": "yichus.deferred/1", "operations": [{"id": "a", "operation": "b", "input": 1}]}',
    "/operations/0/age",
  ],
  [
    '{"schema": "yichus.deferred/1", "operations": [{"id": "a", "operation": "b", "input": 1, "age": 0}]}',
    "/operations/0/age",
  ],
  [
    '{"schema": "yichus.deferred/1", "operations": [{"id": "", "operation": "b", "input": 1, "age": 1}]}',
    "/operations/0/id",
  ],
] as const)("rejects the invalid queue file %s", ([text, pointer]) => {
  expect(decodeDeferred(text)).toMatchObject({ ok: false, error: { pointer } });
});
