import type { AdmissionProblem } from "../../decide/question.ts";
import { findLookalikeKey, formatLookalike, trimKey } from "../../state/lookalike-keys.ts";
import { AdmissionError } from "../error.ts";
import type { QuerySession } from "../session.ts";
import type { BalanceTable } from "./table.ts";

/**
 * The keys of a table that have surrounding spaces, by their trimmed form. No index can find them, so they are read
 * once, and extended with those that the target creates.
 */
export type PaddedKeys = Map<string, string>;

export async function readPaddedKeys(
  session: QuerySession,
  { sql, key, keyColumns }: BalanceTable,
): Promise<PaddedKeys> {
  const paddedKeys: PaddedKeys = new Map();
  if (!keyColumns.some(({ type }) => ["text", "varchar", "bpchar"].includes(type)))
    return paddedKeys;
  // The pattern is a coarse filter that works in every server encoding.
  const [rows = []] = await session({
    text: `select ${key.text} from ${sql} as a where ${key.text} collate "C" ~ $1`,
    values: ["(^|/)[^!-~]|[^!-~](/|$)"],
  });
  addPaddedKeys(
    paddedKeys,
    rows.map(([text]) => text ?? ""),
  );
  return paddedKeys;
}

export function addPaddedKeys(paddedKeys: PaddedKeys, keys: readonly string[]): void {
  for (const key of keys) if (trimKey(key) !== key) paddedKeys.set(trimKey(key), key);
}

/** Returns the other spellings of these keys to look for in the table. */
export function listSpellings(paddedKeys: PaddedKeys, keys: readonly string[]): readonly string[] {
  return keys.flatMap((key) => {
    const trimmed = trimKey(key);
    const spellings = [trimmed, paddedKeys.get(trimmed), `${trimmed} `, ` ${trimmed}`];
    return spellings.flatMap((spelling) => (spelling === key ? [] : (spelling ?? [])));
  });
}

/** Throws an error for the operation that would create a key that differs from another only by surrounding spaces. */
export function assertNoPaddedDuplicates(
  table: BalanceTable,
  { keys, operations }: AdmissionProblem,
  rows: ReadonlyMap<string, unknown>,
  existingSpellings: readonly string[],
): void {
  const newKeys = keys.flatMap(({ key, sumOf }) =>
    sumOf !== undefined || rows.has(key) ? [] : key,
  );
  const found = findLookalikeKey(newKeys, existingSpellings);
  if (found === undefined) return;
  const id = operations.find(({ footprint }) => footprint.includes(found.key))?.id;
  throw new AdmissionError(
    "operation",
    `It ${formatLookalike(found, table.sql)}. Keys match exactly, including spaces; use one spelling, or insert the row yourself.`,
    { id },
  );
}
