import type { External, Opaque, Resumable, Value } from "../../tree/value.ts";
import { none, some, unit } from "../../tree/value.ts";
import { listToArray, toList } from "../data.ts";
import {
  asFnArgument,
  asIntArgument,
  asOpaque,
  asString,
  clamp,
  defineExternals,
  requireArgument,
  toIndex,
} from "./arguments.ts";
import { asArray, createArray, getArrayItems } from "./array.ts";

/** An immutable byte sequence. Its slices share the same buffer. */
export type BytesValue = Opaque & { readonly opaque: "Bytes"; readonly bytes: Uint8Array };

export function createBytes(byteArray: Uint8Array): BytesValue {
  return { opaque: "Bytes", bytes: byteArray };
}

export function asBytes(value: Value | undefined): Uint8Array {
  return asOpaque<BytesValue>(value, "Bytes").bytes;
}

/** Decodes UTF-8 and keeps a byte order mark. Returns `undefined` for invalid input. */
export function decodeUtf8(byteArray: Uint8Array): string | undefined {
  try {
    return new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(byteArray);
  } catch (thrown) {
    if (thrown instanceof TypeError) return undefined;
    throw thrown;
  }
}

export function encodeUtf8(text: string): Uint8Array {
  return new TextEncoder().encode(text);
}

export function concatBytes(chunks: readonly Uint8Array[]): Uint8Array {
  const buffer = new Uint8Array(chunks.reduce((size, chunk) => size + chunk.length, 0));
  let offset = 0;
  for (const chunk of chunks) {
    buffer.set(chunk, offset);
    offset += chunk.length;
  }
  return buffer;
}

function fromInts(ints: readonly Value[]): BytesValue {
  return createBytes(
    Uint8Array.from(ints, (int) => Number(BigInt.asUintN(8, BigInt(asIntArgument(int))))),
  );
}

function matchesAt(byteArray: Uint8Array, needle: Uint8Array, offset: number): boolean {
  return (
    offset + needle.length <= byteArray.length &&
    needle.every((byte, i) => byteArray[offset + i] === byte)
  );
}

function findBytes(byteArray: Uint8Array, needle: Uint8Array, start: number): number {
  for (let offset = start; offset + needle.length <= byteArray.length; offset += 1) {
    if (matchesAt(byteArray, needle, offset)) return offset;
  }
  return -1;
}

/** Returns the length of a UTF-8 sequence from its first byte, or 0 if that is invalid. */
function getUtf8Length(first: number): number {
  if (first < 0x80) return 1;
  if (first >= 0xc2 && first < 0xe0) return 2;
  if (first >= 0xe0 && first < 0xf0) return 3;
  return first >= 0xf0 && first < 0xf5 ? 4 : 0;
}

const plainExternals = {
  empty_Bytes: createBytes(new Uint8Array(0)),
  from_List_Int: (ints: Value) => fromInts(listToArray(ints)),
  from_Array_Int: (ints: Value) => fromInts(getArrayItems(asArray(ints))),
  to_List_Int: (bytes: Value) => toList([...asBytes(bytes)]),
  to_Array_Int: (bytes: Value) => createArray([...asBytes(bytes)]),
  size_Bytes: (bytes: Value) => asBytes(bytes).length,
  concat_all_Bytes: (chunks: Value) => createBytes(concatBytes(listToArray(chunks).map(asBytes))),
  slice_Bytes: (bytes: Value, start: Value, end: Value) => {
    const byteArray = asBytes(bytes);
    const from = clamp(asIntArgument(start), 0, byteArray.length);
    const to = clamp(asIntArgument(end), from, byteArray.length);
    return createBytes(byteArray.subarray(from, to));
  },
  starts_with_Bytes: (bytes: Value, start: Value) => matchesAt(asBytes(bytes), asBytes(start), 0),
  ends_with_Bytes: (bytes: Value, end: Value) => {
    const [byteArray, needle] = [asBytes(bytes), asBytes(end)];
    return (
      needle.length <= byteArray.length &&
      matchesAt(byteArray, needle, byteArray.length - needle.length)
    );
  },
  find_Bytes: (bytes: Value, needle: Value, start: Value) => {
    const byteArray = asBytes(bytes);
    return findBytes(byteArray, asBytes(needle), clamp(asIntArgument(start), 0, byteArray.length));
  },
  utf8_bytes_from_String: (text: Value) => createBytes(encodeUtf8(asString(text))),
  utf8_bytes_to_String: (bytes: Value) => {
    const text = decodeUtf8(asBytes(bytes));
    return text === undefined ? none : some(text);
  },
  utf8_Char_at: (bytes: Value, index: Value) => {
    const byteArray = asBytes(bytes);
    const offset = toIndex(index, byteArray.length);
    const length = offset === undefined ? 0 : getUtf8Length(byteArray[offset] ?? 0);
    if (offset === undefined || length === 0 || offset + length > byteArray.length) return none;
    const char = decodeUtf8(byteArray.subarray(offset, offset + length));
    return char === undefined ? none : some(char);
  },
};

const resumableExternals: Readonly<Record<string, Resumable>> = {
  *get_map_Bytes(bytes, index, onMissing, fn) {
    const byteArray = asBytes(bytes);
    const offset = toIndex(index, byteArray.length);
    return offset === undefined
      ? yield { fn: asFnArgument(onMissing), args: [unit] }
      : yield { fn: asFnArgument(fn), args: [requireArgument(byteArray[offset])] };
  },
  *get_or_Bytes(bytes, index, onMissing) {
    const byteArray = asBytes(bytes);
    const offset = toIndex(index, byteArray.length);
    return offset === undefined
      ? yield { fn: asFnArgument(onMissing), args: [unit] }
      : requireArgument(byteArray[offset]);
  },
  *foldl_Bytes(bytes, start, fn) {
    let accumulator = requireArgument(start);
    for (const byte of asBytes(bytes))
      accumulator = yield { fn: asFnArgument(fn), args: [accumulator, byte] };
    return accumulator;
  },
};

/** The native functions of Bosatsu/IO/Bytes. */
export const bytesExternals: ReadonlyMap<string, External> = defineExternals(
  plainExternals,
  resumableExternals,
);
