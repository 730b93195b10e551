import type { External, Fn, Opaque, Resumable, Value } from "../../tree/value.ts";

// Narrows the arguments of native functions. Programs are type-checked, so these functions throw only when the
// declared type of an external differs from the type of its implementation.

export function requireArgument(value: Value | undefined): Value {
  if (value === undefined) throw new TypeError("an argument is missing");
  return value;
}

export function asString(value: Value | undefined): string {
  if (typeof value === "string") return value;
  throw new TypeError(`not a String: ${String(value)}`);
}

export function asFloat(value: Value | undefined): number {
  if (typeof value === "number") return value;
  throw new TypeError(`not a Float64: ${String(value)}`);
}

export function asIntArgument(value: Value | undefined): number | bigint {
  if (typeof value === "number" || typeof value === "bigint") return value;
  throw new TypeError(`not an Int: ${String(value)}`);
}

export function asFnArgument(value: Value | undefined): Fn {
  if (typeof value === "function") return value;
  throw new TypeError(`not a function: ${String(value)}`);
}

export function asOpaque<Kind extends Opaque>(
  value: Value | undefined,
  name: Kind["opaque"],
): Kind {
  // The cast is safe, because each `opaque` name belongs to exactly one type.
  if (typeof value === "object" && "opaque" in value && value.opaque === name) return value as Kind;
  throw new TypeError(`not a value of ${name}: ${String(value)}`);
}

export function clamp(value: number | bigint, min: number, max: number): number {
  if (value < min) return min;
  return value > max ? max : Number(value);
}

/** Returns an Int as an index, or `undefined` outside `0 .. size - 1`. */
export function toIndex(value: Value | undefined, size: number): number | undefined {
  const index = asIntArgument(value);
  return index >= 0 && index < size ? Number(index) : undefined;
}

/**
 * Builds the externals of one package. `plain` holds ordinary values and functions. `resumable` holds generator
 * functions, which yield whenever they need to call a Bosatsu function.
 */
export function defineExternals(
  plain: Readonly<Record<string, Value>>,
  resumable: Readonly<Record<string, Resumable>> = {},
): ReadonlyMap<string, External> {
  const values = Object.entries(plain).map(([name, value]) => {
    return [name, { tag: "plain", value }] as const;
  });
  const functions = Object.entries(resumable).map(([name, start]) => {
    return [name, { tag: "resumable", start }] as const;
  });
  return new Map<string, External>([...values, ...functions]);
}
