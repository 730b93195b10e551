// The items of the option `conflicts`, which describe the results with which a function reports that it has lost.

import { inspect, isDeepStrictEqual, types } from "node:util";
import { getSqlState } from "../database/sql-state.ts";
import type { CallOutcome } from "../scheduler/participant.ts";

export type DeclaredConflicts = {
  readonly items: readonly unknown[];
  /** Returns whether a call has returned or thrown one of the items, or has thrown one of `expectedErrors`. */
  readonly isConflict: (outcome: CallOutcome | undefined) => boolean;
};

/** The SQLSTATE class "integrity constraint violation". */
const constraintViolationClass = "23";

/** Returns whether an item describes what a call has returned or thrown. */
export function matchesOutcome(item: unknown, outcome: CallOutcome): boolean {
  const result = getResult(outcome);
  if (typeof item !== "string" && !types.isRegExp(item)) return matchesValue(item, result);
  const hasMessage = !outcome.ok || isError(result);
  const text: unknown = hasMessage ? (Object(result).message ?? result) : result;
  if (typeof text !== "string") return false;
  return typeof item === "string" ? text.includes(item) : matchesValue(item, text);
}

/**
 * Returns whether an item describes the error into which a function has translated a constraint violation. For
 * `new SlotTaken("taken", { cause })`, the item `SlotTaken` does. `Error`, `{ code: "23505" }` and `"taken"` do not, because
 * such items can also match a library's wrapper around a violation that nobody has handled. Nor does the class of an
 * internal error, because a framework such as tRPC has one class for all its errors.
 */
export function matchesTranslatedViolation(item: unknown, error: unknown): boolean {
  if (typeof item !== "function" && !isPlainObject(item)) return false;
  if (typeof error !== "object" || error === null || !Object.hasOwn(error, "cause")) return false;
  if (typeof item === "function" && isInternalError(error)) return false;
  const cause: unknown = Reflect.get(error, "cause");
  return (
    [error, cause].every((each) => getSqlState(each)?.startsWith(constraintViolationClass)) &&
    matchesValue(item, error) &&
    !matchesValue(item, cause) &&
    !matchesBareError(item)
  );
}

export function getResult(outcome: CallOutcome): unknown {
  return outcome.ok ? outcome.value : outcome.error;
}

/** Formats an item as JavaScript, on one line. */
export function formatItem(item: unknown): string {
  if (typeof item === "string") return JSON.stringify(item);
  if (typeof item === "function") return item.name;
  if (Array.isArray(item)) return `[${item.map(formatItem).join(", ")}]`;
  if (!isPlainObject(item)) return inspect(item, { breakLength: Number.POSITIVE_INFINITY });
  const members = Object.entries(item).map(
    ([key, member]) =>
      `${/^[a-z_$][\w$]*$/i.test(key) ? key : JSON.stringify(key)}: ${formatItem(member)}`,
  );
  return members.length === 0 ? "{}" : `{ ${members.join(", ")} }`;
}

/** Recognizes errors from Jest's realm, and those that only inherit from `Error`, as axios makes them. */
export function isError(value: unknown): value is Error {
  return value instanceof Error || types.isNativeError(value);
}

export function isPlainObject(value: unknown): value is Readonly<Record<string, unknown>> {
  if (typeof value !== "object" || value === null) return false;
  // Jest runs a test with an `Object` of its own.
  return Object.getPrototypeOf(Object.getPrototypeOf(value) ?? value) === null;
}

function isInternalError(error: object): boolean {
  const statuses: readonly unknown[] = [
    Reflect.get(error, "status"),
    Reflect.get(error, "statusCode"),
  ];
  return (
    statuses.some((status) => typeof status === "number" && status >= 500 && status < 600) ||
    Reflect.get(error, "code") === "INTERNAL_SERVER_ERROR"
  );
}

function matchesBareError(item: unknown): boolean {
  // Jest runs a test with an `Error` and an `Object` of its own.
  const isBaseClass = typeof item === "function" && ["Error", "Object"].includes(item.name);
  return isBaseClass || matchesValue(item, new Error());
}

/** Matches as `toMatchObject` does. A class, a pattern or a matcher such as `expect.any` can stand for any part. */
function matchesValue(item: unknown, value: unknown): boolean {
  if (typeof item === "function") return item.prototype !== undefined && value instanceof item;
  if (typeof item !== "object" || item === null) return Object.is(item, value);
  // Unlike `test`, `search` ignores the position of an earlier match.
  if (types.isRegExp(item)) return typeof value === "string" && value.search(item) >= 0;
  if ("asymmetricMatch" in item && typeof item.asymmetricMatch === "function")
    return item.asymmetricMatch(value) === true;
  if (typeof value !== "object" || value === null) return false;
  if (Array.isArray(item)) {
    if (!Array.isArray(value) || value.length !== item.length) return false;
  } else if (!isPlainObject(item)) return isDeepStrictEqual(item, value);
  return Object.entries(item).every(
    ([key, member]) => key in value && matchesValue(member, Reflect.get(value, key)),
  );
}
