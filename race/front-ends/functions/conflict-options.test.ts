import { runInNewContext } from "node:vm";
import pg from "pg";
import { expect, test } from "vitest";
import { readConflictOptions } from "./conflict-options.ts";
import type { RaceOptions } from "./types.ts";

class SlotTaken extends Error {
  readonly status = 409;
}

const createDatabaseError = (code: string) =>
  Object.assign(new pg.DatabaseError("refused", 0, "error"), { severity: "ERROR", code });
const violation = createDatabaseError("23505");
const wrap = (cause: unknown) => new SlotTaken("taken", { cause });
const taken = wrap(violation);
const takenWith = (properties: object) => Object.assign(wrap(violation), properties);

/** Jest runs a test with an `Error` of its own. */
const RealmError: ErrorConstructor = runInNewContext("Error");

function isConflict(error: unknown, options: Partial<RaceOptions>) {
  const { conflicts } = readConflictOptions({ schema: "", calls: {}, ...options });
  return conflicts?.isConflict({ ok: false, error });
}

test.for<[string, item: unknown, error: unknown]>([
  ["its class", SlotTaken, taken],
  ["one of its properties", { status: 409 }, taken],
  ["its class, for an exclusion constraint", SlotTaken, wrap(createDatabaseError("23P01"))],
  ["its class, around an ORM's error", SlotTaken, wrap(new Error("failed", { cause: violation }))],
  ["its class, with the status 499", SlotTaken, takenWith({ status: 499 })],
  ["its class, with the code CONFLICT", SlotTaken, takenWith({ code: "CONFLICT" })],
  ["an object that names its status 500", { status: 500 }, takenWith({ status: 500 })],
])("an error caused by a constraint violation can be declared by %s", ([, item, error]) => {
  expect(isConflict(error, { conflicts: [item] })).toBe(true);
});

test.for<[string, item: unknown, error: unknown]>([
  ["the item is another class", TypeError, taken],
  ["the item is a string", "taken", taken],
  ["the item is a pattern", /taken/, taken],
  ["the item is Error", Error, taken],
  ["the item is another realm's Error", RealmError, new RealmError("", { cause: violation })],
  ["the item matches a bare Error", { name: "Error" }, taken],
  ["the item matches the cause too", SlotTaken, wrap(taken)],
  ["its code is copied", { code: "23505" }, Object.assign(wrap(violation), { code: "23505" })],
  ["it is not wrapped", { code: "23505" }, violation],
  ["it is not the cause", SlotTaken, Object.assign(wrap(new Error()), { original: violation })],
  ["its wrapper has the status 500", SlotTaken, takenWith({ status: 500 })],
  ["its wrapper has the statusCode 599", SlotTaken, takenWith({ statusCode: 599 })],
  ["its wrapper is tRPC's internal error", SlotTaken, takenWith({ code: "INTERNAL_SERVER_ERROR" })],
  ["it is a deadlock", SlotTaken, wrap(createDatabaseError("40P01"))],
  ["it is a serialization failure", SlotTaken, wrap(createDatabaseError("40001"))],
])("a database error is no conflict if %s", ([, item, error]) => {
  expect(isConflict(error, { conflicts: [item] })).toBe(false);
});

test("expectedErrors does not excuse an error caused by a constraint violation", () => {
  expect(isConflict(taken, { conflicts: [], expectedErrors: [SlotTaken] })).toBe(false);
});
