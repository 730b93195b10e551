import type { Data } from "../tree/value.ts";
import { equal, greater, less } from "./int.ts";

/**
 * Treats JavaScript's UTF-16 strings as sequences of code points. Every position in this file is an offset in code
 * units that lies between two code points. A lone surrogate counts as one code point.
 */

/** Returns the number of code units in the code point at `offset`, which must be before the end. */
export function getUnitCountAt(text: string, offset: number): 1 | 2 {
  return isHighSurrogate(text.charCodeAt(offset)) && isLowSurrogate(text.charCodeAt(offset + 1))
    ? 2
    : 1;
}

/** Returns the number of code units in the code point before `offset`, which must be after the start. */
export function getUnitCountBefore(text: string, offset: number): 1 | 2 {
  return offset > 1 &&
    isLowSurrogate(text.charCodeAt(offset - 1)) &&
    isHighSurrogate(text.charCodeAt(offset - 2))
    ? 2
    : 1;
}

function isHighSurrogate(unit: number): boolean {
  return unit >= 0xd800 && unit <= 0xdbff;
}

function isLowSurrogate(unit: number): boolean {
  return unit >= 0xdc00 && unit <= 0xdfff;
}

export function codePointCount(text: string): number {
  let count = 0;
  for (let offset = 0; offset < text.length; offset += getUnitCountAt(text, offset)) count += 1;
  return count;
}

/**
 * Compares strings by code point. The result differs from code-unit order when a surrogate is compared with a
 * character in U+E000..U+FFFF.
 */
export function compareText(left: string, right: string): Data {
  const order = compareCodePoints(left, right);
  if (order === 0) return equal;
  return order < 0 ? less : greater;
}

/** Compares like `compareText`, but returns a negative number, zero or a positive number. */
export function compareCodePoints(left: string, right: string): number {
  const commonLength = Math.min(left.length, right.length);
  for (let offset = 0; offset < commonLength; offset += 1) {
    const a = left.charCodeAt(offset);
    const b = right.charCodeAt(offset);
    if (a === b) continue;
    return a < 0xd800 && b < 0xd800 ? a - b : compareFrom(left, right, offset);
  }
  return left.length === right.length ? 0 : compareFrom(left, right, commonLength);
}

/** Compares strings that first differ at `offset`. */
function compareFrom(left: string, right: string, offset: number): number {
  // The differing units may be the low surrogates of two code points that have the same high surrogate.
  const isInsideSurrogatePair =
    offset > 0 &&
    isHighSurrogate(left.charCodeAt(offset - 1)) &&
    (isLowSurrogate(left.charCodeAt(offset)) || isLowSurrogate(right.charCodeAt(offset)));
  const from = isInsideSurrogatePair ? offset - 1 : offset;
  return getCodePointOrEnd(left, from) - getCodePointOrEnd(right, from);
}

function getCodePointOrEnd(text: string, offset: number): number {
  return text.codePointAt(offset) ?? -1;
}

/** Returns the first offset at or after `from` where `part` occurs as whole code points, or -1. */
export function findText(text: string, part: string, from: number): number {
  let offset = text.indexOf(part, from);
  while (offset !== -1 && !isOnCodePointBoundaries(text, part, offset))
    offset = text.indexOf(part, offset + 1);
  return offset;
}

/** Returns the last offset where `part` occurs as whole code points, or -1. */
export function findLastText(text: string, part: string): number {
  let offset = text.lastIndexOf(part);
  while (offset > 0 && !isOnCodePointBoundaries(text, part, offset))
    offset = text.lastIndexOf(part, offset - 1);
  return offset === 0 && !isOnCodePointBoundaries(text, part, 0) ? -1 : offset;
}

/** Returns whether an occurrence of `part` at `offset` splits no surrogate pair. */
export function isOnCodePointBoundaries(text: string, part: string, offset: number): boolean {
  return isCodePointBoundary(text, offset) && isCodePointBoundary(text, offset + part.length);
}

function isCodePointBoundary(text: string, offset: number): boolean {
  return !(
    offset > 0 &&
    isLowSurrogate(text.charCodeAt(offset)) &&
    isHighSurrogate(text.charCodeAt(offset - 1))
  );
}
