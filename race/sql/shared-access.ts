// Decides which statements another call can affect or notice. A pause before any other statement cannot matter.

import { type CodeStatement, listCalls } from "./code-statements.ts";

/** The names through which a statement reaches what the calls share. */
export type SharedNames = {
  readonly relations: ReadonlySet<string>;
  /** The functions that use shared state as a part of the calling statement, without a pause of their own. */
  readonly functions: ReadonlySet<string>;
};

const commandPattern =
  /^(?:lock|truncate|open|fetch|move|commit|rollback|do|copy|create|alter|drop|refresh)$/;
const writePattern = /^(?:insert|update|delete|merge|execute|constraints)$/;
const queryPattern = /^(?:select|perform|table)$/;

/** Matches the built-in functions and views of locks, transaction IDs and snapshots, and `setval`. */
const serverStatePattern =
  /^(?:setval|txid_\w+|pg_(?:(?:try_)?advisory_\w+|current_\w+|xact_status|locks|stat_activity))$/;

export function usesSharedState(
  { opening, tokens }: Pick<CodeStatement, "opening" | "tokens">,
  { relations, functions }: SharedNames,
): boolean {
  const has = (pattern: RegExp) => tokens.some(({ word }) => pattern.test(word));
  return (
    commandPattern.test(opening) ||
    has(writePattern) ||
    has(serverStatePattern) ||
    (has(queryPattern) && tokens.some(({ name = "" }) => relations.has(name))) ||
    listCalls(tokens).some((name) => functions.has(name))
  );
}

/** Returns whether code may write to the relations that it names. */
export function mayWrite(names: Iterable<string>): boolean {
  return [...names].some((name) => writePattern.test(name) || /^(?:truncate|copy)$/.test(name));
}
