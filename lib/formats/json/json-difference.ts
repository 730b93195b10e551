import { escapePointerToken } from "./json-pointer.ts";

/** One difference between two JSON values: its RFC 6901 pointer and the value on each side. */
export type JsonDifference = {
  readonly pointer: string;
  /** Compact JSON text, or `undefined` where that side has nothing. */
  readonly before: string | undefined;
  readonly after: string | undefined;
};

/**
 * Returns every difference between two values, in document order: leaves that changed, and whole values that only one
 * side has. Arrays are compared by position. The order of an object's keys counts, since it affects the bytes: if only
 * the order differs, the object itself is reported.
 */
export function findJsonDifferences(before: unknown, after: unknown): readonly JsonDifference[] {
  const differences: JsonDifference[] = [];
  collect(before, after, "", differences);
  return differences;
}

function collect(
  before: unknown,
  after: unknown,
  pointer: string,
  differences: JsonDifference[],
): void {
  if (Array.isArray(before) && Array.isArray(after)) {
    for (let index = 0; index < Math.max(before.length, after.length); index += 1) {
      collect(before[index], after[index], `${pointer}/${index}`, differences);
    }
  } else if (isRecord(before) && isRecord(after)) {
    collectRecord(before, after, pointer, differences);
  } else if (!Object.is(before, after)) {
    differences.push({ pointer, before: toCompactJson(before), after: toCompactJson(after) });
  }
}

function collectRecord(
  before: Record<string, unknown>,
  after: Record<string, unknown>,
  pointer: string,
  differences: JsonDifference[],
): void {
  const keysBefore = Object.keys(before);
  const keysAfter = Object.keys(after);
  const keysBeforeSet = new Set(keysBefore);
  const keys = [...keysBefore, ...keysAfter.filter((key) => !keysBeforeSet.has(key))];
  for (const key of keys) {
    collect(
      getOwnProperty(before, key),
      getOwnProperty(after, key),
      `${pointer}/${escapePointerToken(key)}`,
      differences,
    );
  }
  const sameKeys = keysBefore.length === keysAfter.length && keys.length === keysBefore.length;
  if (sameKeys && keysBefore.some((key, index) => key !== keysAfter[index])) {
    differences.push({
      pointer,
      before: toCompactJson(keysBefore),
      after: toCompactJson(keysAfter),
    });
  }
}

/** Returns an own property only: every object inherits `__proto__`, which JSON may use as a key. */
function getOwnProperty(record: Record<string, unknown>, key: string): unknown {
  return Object.hasOwn(record, key) ? record[key] : undefined;
}

function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

function toCompactJson(value: unknown): string | undefined {
  return value === undefined ? undefined : JSON.stringify(value);
}
