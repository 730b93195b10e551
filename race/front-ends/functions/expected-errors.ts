import { inspect, types } from "node:util";
import { getPasses } from "@receipts/formats/solver/race-graph.ts";
import { getErrorMessage } from "@receipts/formats/text/error-message.ts";
import { RaceProblem } from "../../common/problem.ts";
import { getSqlState, isSqlState } from "../../database/sql-state.ts";
import type { RaceResult } from "../../result/race-result.ts";
import type { RaceOptions } from "./types.ts";

type ErrorMatcher = (error: unknown) => boolean;

/** Returns a function that recognizes the exceptions in the option `expectedErrors`, if any. A database error is never one. */
export function createExpectedErrorMatcher(
  patterns: RaceOptions["expectedErrors"] = [],
): ErrorMatcher | undefined {
  if (!Array.isArray(patterns)) throw createOptionError(patterns);
  if (patterns.length === 0) return undefined;
  const matchers = patterns.map(toMatcher);
  return (error) => getSqlState(error) === undefined && matchers.some((matches) => matches(error));
}

/** Returns a note that suggests `expectedErrors`, if an exception that no serial order has fails the race. */
export function getExpectedErrorsHint({ levels, rules }: RaceResult): readonly string[] {
  const messages = levels
    .flatMap(getPasses)
    .flatMap(({ outcomes }) => outcomes)
    .filter(({ broken }) => broken.some((rule) => rules[rule]?.builtIn === "error"))
    .map(({ ends }) => ends.filter((end) => end !== "ok" && !isSqlState(end)))
    .find((thrown) => thrown.length > 0);
  if (messages === undefined) return [];
  const patterns = [...new Set(messages)].map((message) => JSON.stringify(message.split("\n")[0]));
  return [
    `If your code throws this on purpose, as optimistic locking does, pass expectedErrors: [${patterns.join(", ")}].`,
  ];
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
