/** JSON that PostgreSQL stores, and that is no amendment: values that JavaScript changes, and versions that SQL cannot cast. */
export const oddPayloads: readonly string[] = [
  '{"total": {"minor": 12.5}, "rate": 2.50, "tiny": 1e-400}',
  '{"total": {"minor": 9007199254740993}, "huge": -1e400}',
  '{"version": "two"}',
  '{"version": 2.0}',
  '{"version": 2147483648}',
  '{"version": {}, "expense": [1]}',
  '{"paidBy": {"1": "b", "0": "a"}, "split": [[], {}]}',
  '{"__proto__": {"type": 1}, "toJSON": 1, "payload": 0}',
  String.raw`{"title": "\"payload\": 0, $& [{\\", "\\": "\n\u2028😀"}`,
  "null",
  "7",
  '"text"',
  "[]",
  `{"title": ${"[".repeat(5000)}${"]".repeat(5000)}}`,
];
