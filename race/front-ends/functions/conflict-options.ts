import { inspect, types } from "node:util";
import { getErrorMessage } from "@receipts/formats/text/error-message.ts";
import { RaceProblem } from "../../common/problem.ts";
import { getSqlState } from "../../database/sql-state.ts";
import {
  isPlainObject,
  matchesOutcome,
  matchesTranslatedViolation,
} from "../../drivers/conflict-items.ts";
import type { SerialOptions } from "../../drivers/serial-options.ts";
import type { CallOutcome } from "../../scheduler/participant.ts";
import type { RaceOptions } from "./types.ts";

type ErrorMatcher = (error: unknown) => boolean;

/** Reads the options `conflicts` and `expectedErrors`. A database error matches only as the cause of a declared conflict. */
export function readConflictOptions({
  conflicts: items = [],
  expectedErrors,
}: RaceOptions): Pick<SerialOptions, "conflicts"> {
  const isExpectedError = createExpectedErrorMatcher(expectedErrors);
  const matches = (outcome: CallOutcome) => {
    if (!outcome.ok && getSqlState(outcome.error) !== undefined)
      return items.some((item) => matchesTranslatedViolation(item, outcome.error));
    if (!outcome.ok && isExpectedError?.(outcome.error)) return true;
    return items.some((item) => matchesOutcome(item, outcome));
  };
  // The first answer is kept, because a later run may change a returned object.
  const answers = new WeakMap<CallOutcome, boolean>();
  const isConflict = (outcome: CallOutcome | undefined) => {
    if (outcome === undefined) return false;
    const answer = answers.get(outcome) ?? matches(outcome);
    answers.set(outcome, answer);
    return answer;
  };
  return { conflicts: { items, isConflict } };
}

/** Returns `true` for a valid value of the option `conflicts`, and otherwise what it must be. */
export function checkConflicts(value: unknown = []): true | string {
  if (!Array.isArray(value)) return `an array, such as [{ status: 409 }], not ${inspect(value)}`;
  for (const item of value) {
    if (item === "" || (isPlainObject(item) && Object.keys(item).length === 0))
      return `a list of specific results, but ${inspect(item)} would match a success too. Name a part of the result, such as "stale" or { status: 409 }`;
    if (typeof item === "function" && item.prototype === undefined)
      return `a list of results, but ${inspect(item)} is no class. Use a class, an object, a string or a pattern`;
  }
  return true;
}

function createExpectedErrorMatcher(
  patterns: RaceOptions["expectedErrors"] = [],
): ErrorMatcher | undefined {
  if (!Array.isArray(patterns)) throw createOptionError(patterns);
  if (patterns.length === 0) return undefined;
  const matchers = patterns.map(toMatcher);
  return (error) => getSqlState(error) === undefined && matchers.some((matches) => matches(error));
}

function toMatcher(pattern: unknown): ErrorMatcher {
  if (typeof pattern === "string" && pattern !== "")
    return (error) => getErrorMessage(error).includes(pattern);
  // Unlike `test`, `search` ignores the position of an earlier match.
  if (types.isRegExp(pattern)) return (error) => getErrorMessage(error).search(pattern) >= 0;
  if (typeof pattern === "function" && pattern.prototype !== undefined)
    return (error) => error instanceof pattern;
  throw createOptionError(pattern);
}

function createOptionError(value: unknown): RaceProblem {
  return new RaceProblem(
    `The option expectedErrors must be an array of error classes, regular expressions and non-empty strings, but has ${inspect(value)}.`,
  );
}
