import { expect, test } from "vitest";
import { decodeActions, dropLastStep } from "./actions.ts";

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

const record = { tag: "record", events: "" };
const relay = { tag: "relay", at: "", seed: "" };

test.for([
  ["an event with its automatic delivery", [record, record, { ...relay, isAutomatic: true }], 1],
  ["only a delivery that the reader started", [record, record, relay], 2],
  ["only a pending event", [record, relay, record], 2],
] as const)("after a reload too, undoing the last step removes %s", ([, actions, remaining]) => {
  expect(dropLastStep(decodeActions(JSON.stringify(actions)))).toHaveLength(remaining);
});
