import { expect, test } from "vitest";
import { formatItem, matchesOutcome } from "./conflict-items.ts";

class ConflictError extends Error {
  readonly code = "P2025";
}

const error = new ConflictError("the row is stale");

test.for<[item: unknown, result: unknown, matches: boolean]>([
  [ConflictError, error, true],
  [ConflictError, new Error("the row is stale"), false],
  ["is stale", error, true],
  ["is stale", "the row is stale", true],
  ["is stale", { reason: "is stale" }, false],
  ["409", 409, false],
  [/stale$/g, error, true],
  [/^stale/, error, false],
  [{ code: "P2025" }, error, true],
  [{ status: 409 }, { status: 409, body: "" }, true],
  [{ status: 409 }, { status: "409" }, false],
  [{ status: 409 }, new Response(null, { status: 409 }), true],
  [{ status: 409 }, null, false],
  [{ status: 409, reason: "stale" }, { status: 409, reason: "stale" }, true],
  [{ status: 409, reason: "stale" }, { status: 409 }, false],
  [{ status: 409, reason: "stale" }, { status: 500, reason: "stale" }, false],
  [{ row: undefined }, { ok: true }, false],
  [{ body: { reason: "stale" } }, { body: { reason: "stale", id: 1 } }, true],
  [{ body: { reason: "stale" } }, { body: { reason: "not stale" } }, false],
  [{ reason: /stale/ }, { reason: "not stale" }, true],
  [{ error: ConflictError }, { error }, true],
  [{ id: expect.any(Number) }, { id: 1 }, true],
  [{ id: expect.any(Number) }, { id: "1" }, false],
  [[], [], true],
  [[], [{ id: 1 }], false],
  [new Date(0), new Date(1), false],
  [new Error("other"), error, false],
  [null, null, true],
  [null, undefined, false],
  [false, 0, false],
  [0, 0, true],
])("whether the item %o matches the thrown or returned %o is %s", ([item, result, matches]) => {
  expect(matchesOutcome(item, { ok: true, value: result })).toBe(matches);
  expect(matchesOutcome(item, { ok: false, error: result })).toBe(matches);
});

test("a string does not match the message of a returned object that is no error", () => {
  expect(matchesOutcome("stale", { ok: true, value: { message: "stale" } })).toBe(false);
});

test("a formatted item evaluates to that item", () => {
  const item = [{ "x-reason": 'a "b"\n', body: { at: /a\/b/i, rows: [] } }, undefined, 1n, Error];
  expect(new Function(`return ${formatItem(item)}`)()).toEqual(item);
});
