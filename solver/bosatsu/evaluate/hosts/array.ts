import type { External, Opaque, Resumable, Resumption, Value } from "../../tree/value.ts";
import { asData, listToArray, toList } from "../data.ts";
import { greater } from "../int.ts";
import {
  asFloat,
  asFnArgument,
  asIntArgument,
  asOpaque,
  asString,
  clamp,
  defineExternals,
  requireArgument,
  toIndex,
} from "./arguments.ts";

/**
 * An array made of the items of `data` from index `from` up to, but excluding, `to`. `data` is never modified, so
 * slices can share it.
 */
export type ArrayValue = Opaque & {
  readonly opaque: "Array";
  readonly data: readonly Value[];
  readonly from: number;
  readonly to: number;
};

/** The maximum array length, which matches implementations with 32-bit indices. */
const sizeMax = 2 ** 31 - 1;

export function createArray(data: readonly Value[]): ArrayValue {
  return { opaque: "Array", data, from: 0, to: data.length };
}

export function asArray(value: Value | undefined): ArrayValue {
  return asOpaque<ArrayValue>(value, "Array");
}

export function getArrayItems({ data, from, to }: ArrayValue): readonly Value[] {
  return data.slice(from, to);
}

function getItems(value: Value | undefined): readonly Value[] {
  return getArrayItems(asArray(value));
}

/** Zips two arrays, up to the length of the shorter. */
function zipItems(left: Value | undefined, right: Value | undefined): readonly [Value, Value][] {
  const rightItems = getItems(right);
  return getItems(left)
    .slice(0, rightItems.length)
    .map((item, position) => [item, requireArgument(rightItems[position])]);
}

/** Adds without an initial zero, so that the sum of a lone `-0.0` is `-0.0`. */
function sum(values: readonly number[]): number {
  return values.length === 0 ? 0 : values.reduce((total, value) => total + value);
}

const plainExternals = {
  empty_Array: createArray([]),
  from_List_Array: (list: Value) => createArray(listToArray(list)),
  to_List_Array: (array: Value) => toList(getItems(array)),
  size_Array: (array: Value) => getSize(asArray(array)),
  sumf_Array: (array: Value) => sum(getItems(array).map(asFloat)),
  sumsqf_Array: (array: Value) => sum(getItems(array).map((item) => asFloat(item) ** 2)),
  dotf_Array: (left: Value, right: Value) =>
    sum(zipItems(left, right).map(([a, b]) => asFloat(a) * asFloat(b))),
  set_or_self_Array: (array: Value, index: Value, item: Value) => {
    const source = asArray(array);
    const position = toIndex(index, getSize(source));
    return position === undefined
      ? source
      : createArray(getArrayItems(source).with(position, item));
  },
  concat_all_Array: (arrays: Value) => createArray(listToArray(arrays).flatMap(getItems)),
  slice_Array: (array: Value, start: Value, end: Value) => {
    const source = asArray(array);
    const size = getSize(source);
    const from = clamp(asIntArgument(start), 0, size);
    const to = clamp(asIntArgument(end), 0, size);
    return from < to
      ? { ...source, from: source.from + from, to: source.from + to }
      : createArray([]);
  },
  char_Array_to_String: (chars: Value) => getItems(chars).map(asString).join(""),
};

function getSize({ from, to }: ArrayValue): number {
  return to - from;
}

const resumableExternals: Readonly<Record<string, Resumable>> = {
  *tabulate_Array(size, fn) {
    const count = asIntArgument(size) > sizeMax ? 0 : Number(asIntArgument(size));
    const output: Value[] = [];
    for (let position = 0; position < count; position += 1)
      output.push(yield { fn: asFnArgument(fn), args: [position] });
    return createArray(output);
  },
  *get_map_Array(array, index, onMissing, fn) {
    const { data, from, to } = asArray(array);
    const position = toIndex(index, to - from);
    return position === undefined
      ? yield { fn: asFnArgument(onMissing), args: [requireArgument(index)] }
      : yield { fn: asFnArgument(fn), args: [requireArgument(data[from + position])] };
  },
  *get_or_Array(array, index, onMissing) {
    const { data, from, to } = asArray(array);
    const position = toIndex(index, to - from);
    return position === undefined
      ? yield { fn: asFnArgument(onMissing), args: [requireArgument(index)] }
      : requireArgument(data[from + position]);
  },
  *foldl_Array(array, start, fn) {
    let accumulator = requireArgument(start);
    for (const item of getItems(array))
      accumulator = yield { fn: asFnArgument(fn), args: [accumulator, item] };
    return accumulator;
  },
  *foldl_with_index_Array(array, start, fn) {
    let accumulator = requireArgument(start);
    for (const [position, item] of getItems(array).entries()) {
      accumulator = yield { fn: asFnArgument(fn), args: [accumulator, item, position] };
    }
    return accumulator;
  },
  *foldr_Array(array, start, fn) {
    let accumulator = requireArgument(start);
    for (const item of getItems(array).toReversed()) {
      accumulator = yield { fn: asFnArgument(fn), args: [item, accumulator] };
    }
    return accumulator;
  },
  *map_Array(array, fn) {
    const output: Value[] = [];
    for (const item of getItems(array)) output.push(yield { fn: asFnArgument(fn), args: [item] });
    return createArray(output);
  },
  *map_with_index_Array(array, fn) {
    const output: Value[] = [];
    for (const [position, item] of getItems(array).entries()) {
      output.push(yield { fn: asFnArgument(fn), args: [item, position] });
    }
    return createArray(output);
  },
  *filter_Array(array, fn) {
    const matching: Value[] = [];
    for (const item of getItems(array)) {
      if ((yield { fn: asFnArgument(fn), args: [item] }) === true) matching.push(item);
    }
    return createArray(matching);
  },
  *flat_map_Array(array, fn) {
    const output: (readonly Value[])[] = [];
    for (const item of getItems(array))
      output.push(getItems(yield { fn: asFnArgument(fn), args: [item] }));
    return createArray(output.flat());
  },
  *zip_map_Array(left, right, fn) {
    const output: Value[] = [];
    for (const pair of zipItems(left, right))
      output.push(yield { fn: asFnArgument(fn), args: pair });
    return createArray(output);
  },
  *zip_foldl_Array(left, right, start, fn) {
    let accumulator = requireArgument(start);
    for (const pair of zipItems(left, right)) {
      accumulator = yield { fn: asFnArgument(fn), args: [accumulator, ...pair] };
    }
    return accumulator;
  },
  *zip_sumf_Array(left, right, fn) {
    const terms: number[] = [];
    for (const pair of zipItems(left, right)) {
      terms.push(asFloat(yield { fn: asFnArgument(fn), args: pair }));
    }
    return sum(terms);
  },
  *sort_Array(array, order) {
    let runs = getItems(array).map((item): readonly Value[] => [item]);
    while (runs.length > 1) {
      const merged: (readonly Value[])[] = [];
      for (let position = 0; position < runs.length; position += 2) {
        const [left = [], right = []] = runs.slice(position, position + 2);
        merged.push(yield* merge(left, right, requireArgument(order)));
      }
      runs = merged;
    }
    return createArray(runs.flat());
  },
};

/** Merges two sorted runs stably. */
function* merge(
  left: readonly Value[],
  right: readonly Value[],
  order: Value,
): Resumption<readonly Value[]> {
  const merged: Value[] = [];
  let [l, r] = [0, 0];
  while (l < left.length && r < right.length) {
    const args = [requireArgument(left[l]), requireArgument(right[r])];
    const isAfter = asData(yield { fn: asFnArgument(order), args })[0] === greater[0];
    merged.push(requireArgument(isAfter ? right[r] : left[l]));
    if (isAfter) r += 1;
    else l += 1;
  }
  return [...merged, ...left.slice(l), ...right.slice(r)];
}

/** The native functions of Bosatsu/Collection/Array. Indices are represented as in `int64.ts`. */
export const arrayExternals: ReadonlyMap<string, External> = defineExternals(
  plainExternals,
  resumableExternals,
);
