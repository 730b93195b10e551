/**
 * A lossless representation of parsed JSON. Integers are bigints, and other numbers are doubles. Objects are maps, so
 * that keys such as `__proto__` are not special and the key order is kept.
 */
export type JsonTree =
  | string
  | boolean
  | null
  | bigint
  | number
  | readonly JsonTree[]
  | ReadonlyMap<string, JsonTree>;

/** A mismatch between JSON and a Bosatsu type, at an RFC 6901 pointer. */
export type JsonProblem = {
  readonly code: "wrong type" | "missing field" | "unknown field" | "no JSON form";
  readonly pointer: string;
  /** A clause without a full stop: "expected ..., found ...". */
  readonly message: string;
};

/** Appends one key or index to a JSON pointer. */
export function appendPointer(pointer: string, step: string | number): string {
  return `${pointer}/${String(step).replaceAll("~", "~0").replaceAll("/", "~1")}`;
}

export function isTreeArray(json: JsonTree): json is readonly JsonTree[] {
  return Array.isArray(json);
}

/** Names the type of a JSON value, for messages. */
export function describeJsonType(json: JsonTree): string {
  if (json === null) return "null";
  if (isTreeArray(json)) return "an array";
  if (json instanceof Map) return "an object";
  if (typeof json === "string") return "a string";
  if (typeof json === "boolean") return String(json);
  return typeof json === "bigint" ? "an integer" : "a non-integer number";
}
