import { isClosure } from "../../bosatsu/evaluate/code.ts";
import { inOrder, isEntries } from "../../bosatsu/evaluate/dict-entries.ts";
import type { Value } from "../../bosatsu/tree/value.ts";

/** A value with more parts than this is compared by identity. */
const partsMax = 1000;

/**
 * Returns a function that gives each value a key. No program can distinguish values with equal keys, but equal
 * values may get different keys. A function's key consists of its code and the values that it captured.
 */
export function sameValues(): (value: Value) => string {
  const numbers = new Map<Value | object, number>();
  const numberOf = (it: Value | object): number => {
    const number = numbers.get(it) ?? numbers.size;
    numbers.set(it, number);
    return number;
  };
  return (value) => {
    const parts: string[] = [];
    const isWhole = describe(value, { numberOf, parts, open: [] });
    return isWhole ? parts.join(" ") : `itself ${numberOf(value)}`;
  };
}

type Description = {
  readonly numberOf: (it: object) => number;
  readonly parts: string[];
  /** The functions that are being described: one may have captured itself. */
  readonly open: object[];
};

/** Appends the parts of a value. Returns false when they exceed `partsMax`. */
function describe(value: Value, into: Description): boolean {
  const { numberOf, parts, open } = into;
  if (parts.length >= partsMax) return false;
  switch (typeof value) {
    case "function": {
      if (!isClosure(value) || open.includes(value)) {
        parts.push(`host ${numberOf(value)}`);
        return true;
      }
      const { lambda, captured } = value.closure;
      parts.push(`function ${numberOf(lambda)} ${captured.length}`);
      open.push(value);
      const isWhole = captured.every((each) =>
        each === value ? parts.push("self") > 0 : describe(each, into),
      );
      open.pop();
      return isWhole;
    }
    case "object": {
      if (isEntries(value)) {
        const entries = inOrder(value);
        parts.push(`entries ${entries.length}`);
        return entries.flat().every((each) => describe(each, into));
      }
      if (!Array.isArray(value)) {
        parts.push(`object ${numberOf(value)}`);
        return true;
      }
      parts.push(`data ${value.length}`);
      return value.every((each: Value) => describe(each, into));
    }
    default:
      parts.push(`${typeof value} ${Object.is(value, -0) ? "-0" : JSON.stringify(String(value))}`);
      return true;
  }
}
