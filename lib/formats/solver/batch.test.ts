import { describe, expect, test } from "vitest";
import { decodeBatch } from "./batch.testing.ts";

const transfer = (id: string): string =>
  `{"id": "${id}", "operation": "transfer", "input": {"amount": 1}}`;

test("decodes integers beyond 2^53 exactly, in any field order", () => {
  const decoded = decodeBatch(
    '[{"input": {"amount": 9007199254740993}, "operation": "transfer", "id": "10"}]',
  );
  expect(decoded).toEqual({
    ok: true,
    value: [{ id: "10", operation: "transfer", input: new Map([["amount", 9007199254740993n]]) }],
  });
});

test("operations are decoded in arrival order", () => {
  const batch = ["10", "9", "2", "__proto__"].map((id) => ({ id, operation: "pay", input: {} }));
  const decoded = decodeBatch(JSON.stringify(batch));
  expect(decoded.ok && decoded.value.map(({ id }) => id)).toEqual(["10", "9", "2", "__proto__"]);
});

describe("decodeBatch rejects an invalid batch", () => {
  const cases = [
    ["[", "json at 1:2: expected a value, found end of input"],
    // A syntax error takes precedence over earlier problems.
    ["[3, ", "json at 1:5: expected a value, found end of input"],
    ["{}", "wrong type : expected an array of operations, found an object"],
    ["[3]", "wrong type /0: expected an object with id, operation and input, found a number"],
    [
      `[${transfer("a")}, ${transfer("b")}, ${transfer("a")}]`,
      'duplicate id /2/id: the id "a" is already used by operation 0',
    ],
    ['[{"id": "a", "input": {}}]', "missing field /0/operation: the operation has no operation"],
    [
      '[{"id": "a", "operation": {}, "input": {}}]',
      "wrong type /0/operation: expected a non-empty string, found an object",
    ],
    [
      '[{"id": "", "operation": "pay", "input": {}}]',
      "wrong type /0/id: expected a non-empty string, found an empty string",
    ],
    [
      '[{"id": "a", "operation": "pay", "input": {}, "a/b~c": 1}]',
      'unknown field /0/a~1b~0c: unknown field "a/b~c"; an operation has id, operation and input',
    ],
  ] as const;
  for (const [text, expected] of cases) {
    test(expected, () => {
      const decoded = decodeBatch(text);
      if (decoded.ok) throw new Error("expected the batch to be rejected");
      const { code, pointer, position, message } = decoded.error;
      const location = position === undefined ? pointer : `at ${position.line}:${position.column}`;
      expect(`${code} ${location}: ${message}`).toBe(expected);
    });
  }
});
