import { isClosure } from "../../bosatsu/evaluate/code.ts";
import { getSortedEntries, isEntries } from "../../bosatsu/evaluate/dict-entries.ts";
import type { Value } from "../../bosatsu/tree/value.ts";

/** A value with more parts than this is compared by identity. */
const partsMax = 1000;

/**
 * Returns a function that computes a string key for a value. No program can distinguish values with equal keys, but
 * equal values may get different keys. A function's key consists of its code and the values that it captured.
 */
export function createValueKeyFunction(): (value: Value) => string {
  const ids = new Map<Value | object, number>();
  const getId = (item: Value | object): number => {
    const id = ids.get(item) ?? ids.size;
    ids.set(item, id);
    return id;
  };
  return (value) => {
    const parts: string[] = [];
    const isComplete = appendParts(value, { getId, parts, activeFunctions: [] });
    return isComplete ? parts.join(" ") : `itself ${getId(value)}`;
  };
}

type KeyBuilder = {
  readonly getId: (item: object) => number;
  readonly parts: string[];
  /** The functions whose keys are being built, to detect a function that has captured itself. */
  readonly activeFunctions: object[];
};

/** Appends the parts of a value. Returns false when they exceed `partsMax`. */
function appendParts(value: Value, builder: KeyBuilder): boolean {
  const { getId, parts, activeFunctions } = builder;
  if (parts.length >= partsMax) return false;
  switch (typeof value) {
    case "function": {
      if (!isClosure(value) || activeFunctions.includes(value)) {
        parts.push(`host ${getId(value)}`);
        return true;
      }
      const { lambda, captured } = value.closure;
      parts.push(`function ${getId(lambda)} ${captured.length}`);
      activeFunctions.push(value);
      const isComplete = captured.every((child) =>
        child === value ? parts.push("self") > 0 : appendParts(child, builder),
      );
      activeFunctions.pop();
      return isComplete;
    }
    case "object": {
      if (isEntries(value)) {
        const entries = getSortedEntries(value);
        parts.push(`entries ${entries.length}`);
        return entries.flat().every((child) => appendParts(child, builder));
      }
      if (!Array.isArray(value)) {
        parts.push(`object ${getId(value)}`);
        return true;
      }
      parts.push(`data ${value.length}`);
      return value.every((child: Value) => appendParts(child, builder));
    }
    default:
      parts.push(`${typeof value} ${Object.is(value, -0) ? "-0" : JSON.stringify(String(value))}`);
      return true;
  }
}
