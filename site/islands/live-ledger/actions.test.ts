import { expect, test } from "vitest";
import { decodeActions } from "./actions.ts";

test.each([
  ["an empty string", "", 0],
  ["a value that is not an array", '{"tag":"rebuild"}', 0],
  ["an action of an unknown kind", '[{"tag":"rebuild"},{"tag":"drop"}]', 0],
  ["an action with a missing field", '[{"tag":"relay","at":"x"}]', 0],
  [
    "two valid actions",
    '[{"tag":"rebuild"},{"tag":"statements","as":"owner","sql":"select 1"}]',
    2,
  ],
])(
  "decodes the saved ledger actions, or returns an empty list if any is malformed, given %s",
  (_, text, count) => {
    expect(decodeActions(text)).toHaveLength(count);
  },
);
