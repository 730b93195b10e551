import type { SourceLocation } from "./source.ts";

/**
 * A runtime value. Its JavaScript representation depends on its static type:
 *
 * | type | shape |
 * |---|---|
 * | Int | `number` while it is a safe integer, else `bigint`; never `-0` |
 * | Float64 | `number` |
 * | String | `string` of code points; Char is a string of one code point |
 * | Bool | `boolean` |
 * | every other struct and enum, tuples, Unit, List, Option, Comparison | `Data` |
 * | function | a JavaScript function of exactly its arity |
 * | external struct | whatever its host chose |
 */
export type Value = number | bigint | string | boolean | Data | Fn | Opaque;

/**
 * A value of a struct or enum. Element 0 is the constructor's index in its type, and the rest are its fields. It is
 * never mutated.
 */
export type Data = readonly [number, ...Value[]];

export type Fn = (...args: Value[]) => Value;

/** An object that belongs to the host program, such as a cell or an IO action. */
export type Opaque = { readonly opaque: string };

/**
 * The native implementation of an `external` declaration. A `plain` one is just a value. A `located` one is a function
 * that creates the value from the source location of each use. A `resumable` one calls back into the program by
 * yielding each call, so that such calls can nest deeper than the JavaScript stack allows.
 */
export type External =
  | { readonly tag: "plain"; readonly value: Value }
  | { readonly tag: "located"; readonly createValue: (location: SourceLocation) => Value }
  | { readonly tag: "resumable"; readonly start: Resumable };

export type Resumable = (...args: Value[]) => Resumption;

export type Resumption<Result = Value> = Generator<PendingCall, Result, Value>;

export type PendingCall = { readonly fn: Fn; readonly args: readonly Value[] };

/** The implementations of externals, by package name and then by value name. */
export type Externals = ReadonlyMap<string, ReadonlyMap<string, External>>;

export const unit: Data = [0];
export const emptyList: Data = [0];
export const none: Data = [0];

export function cons(head: Value, tail: Value): Data {
  return [1, head, tail];
}

export function some(value: Value): Data {
  return [1, value];
}
