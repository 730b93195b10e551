import * as z from "zod/mini";
import {
  type Admission,
  type AdmissionKey,
  type AdmissionOperation,
  newerAdmissionSchema,
} from "./admission.ts";
import type { AdmissionInParts } from "./admission-text.ts";
import { count, integer } from "./solver-values.ts";

const whole = newerAdmissionSchema.shape;

/**
 * A result about as long as its batch: the verdicts and the numbers behind them. It omits inputs, and the
 * explanations for bounds, which `yichus explain` recomputes.
 */
export const compactSchema = z.strictObject({
  schema: z.literal("yichus.compact/1"),
  state: whole.state,
  handlers: whole.handlers,
  scale: whole.scale,
  database: whole.database,
  sources: whole.sources,
  batch: whole.batch,
  carried: whole.carried,
  searchBound: whole.searchBound,
  mode: whole.mode,
  /** Name, kind and limit of each distinct bound. */
  bounds: z.array(z.tuple([z.string(), z.enum(["at_least", "at_most"]), integer])),
  /** Name, initial balance, indexes into `bounds` and, for a sum, the indexes of its keys. */
  keys: z.array(
    z.union([
      z.tuple([z.string(), integer, z.array(count)]),
      z.tuple([z.string(), integer, z.array(count), z.array(count)]),
    ]),
  ),
  components: whole.components,
  order: whole.order,
  price: whole.price,
  replay: whole.replay,
  /**
   * Id, verdict, then pairs of key index and change. The verdict is 1 for admitted, 0 for left out by a
   * bound, and otherwise the entry of the full result.
   */
  operations: z.array(
    z.tuple(
      [z.string(), z.union([z.literal(0), z.literal(1), z.json()])],
      z.union([count, integer]),
    ),
  ),
});

export type Compact = z.infer<typeof compactSchema>;

/** Yields the compact form in pieces, one operation per line. */
export function* compactText(admission: AdmissionInParts): Generator<string> {
  const { state, handlers, scale, sources, batch, carried, searchBound, mode } = admission;
  const { database, components, order, price, replay } = admission;
  const { bounds, keys } = numbered(admission.keys);
  const places = new Map(keys.map(([key], place) => [key, place]));
  const before = {
    schema: "yichus.compact/1",
    state,
    handlers,
    scale,
    database,
    sources,
    batch,
    carried,
  };
  const rest = { searchBound, mode, bounds, keys, components, order, price, replay };
  yield `${JSON.stringify({ ...before, ...rest }).slice(0, -1)},"operations":[`;
  let separator = "\n";
  for (const operation of admission.operations) {
    const changes = operation.effects.flatMap(({ key, delta }) => [places.get(key) ?? 0, delta]);
    yield separator + JSON.stringify([operation.id, verdictOf(operation), ...changes]);
    separator = ",\n";
  }
  yield "\n]}\n";
}

function verdictOf(operation: AdmissionOperation): unknown {
  if (operation.verdict === "admitted" && operation.path === "escrow") return 1;
  const isByBound =
    operation.verdict === "deferred" &&
    operation.path === "escrow" &&
    operation.why.every((why) => "bound" in why);
  if (isByBound) return 0;
  const { input: _, ...said } = operation;
  return said;
}

/** Lists each distinct bound once, and lets keys refer to bounds by index. */
function numbered(keys: Iterable<AdmissionKey>): Pick<Compact, "bounds" | "keys"> {
  const bounds: Compact["bounds"] = [];
  const numbers = new Map<string, number>();
  const places = new Map<string, number>();
  const short: Compact["keys"] = [];
  for (const { key, initial, bounds: own, sumOf } of keys) {
    const limits = own.map(({ name, kind, limit }) => {
      const said = JSON.stringify([name, kind, limit]);
      const known = numbers.get(said) ?? bounds.push([name, kind, limit]) - 1;
      numbers.set(said, known);
      return known;
    });
    places.set(key, short.length);
    const parts = sumOf?.map((part) => places.get(part) ?? 0);
    short.push(parts === undefined ? [key, initial, limits] : [key, initial, limits, parts]);
  }
  return { bounds, keys: short };
}

/** Expands a compact result. Inputs are null, and operations left out by a bound have an empty `why`. */
export function expanded(compact: Compact): Admission {
  const { schema: _, bounds, keys, operations, ...others } = compact;
  const names = keys.map(([key]) => key);
  const full = operations.map(([id, verdict, ...changes]): AdmissionOperation => {
    const effects: { key: string; delta: string }[] = [];
    for (let at = 0; at < changes.length; at += 2) {
      effects.push({ key: names[Number(changes[at])] ?? "", delta: String(changes[at + 1]) });
    }
    if (verdict !== 0 && verdict !== 1)
      return { ...(verdict as object), input: null } as AdmissionOperation;
    const footprint = effects.map(({ key }) => key);
    const common = { id, operation: "", input: null, footprint, effects, path: "escrow" } as const;
    return verdict === 1
      ? { ...common, verdict: "admitted" }
      : { ...common, verdict: "deferred", why: [] };
  });
  const admitted = full.filter(({ verdict }) => verdict === "admitted");
  return {
    schema: "yichus.admission/2",
    ...others,
    keys: keysWith(admitted, { bounds, keys, names }),
    operations: full,
    admitted: admitted.map(({ id }) => id),
    rounds: { serial: admitted.length, escrow: Math.min(admitted.length, 1) },
  };
}

/** Rebuilds the keys with the debits and credits of the admitted operations. */
function keysWith(
  admitted: readonly AdmissionOperation[],
  { bounds, keys, names }: Pick<Compact, "bounds" | "keys"> & { readonly names: readonly string[] },
): AdmissionKey[] {
  const full = keys.map(([key, initial, limits, parts]): AdmissionKey => {
    const own = limits.flatMap((at) => {
      const [name = "", kind = "at_least", limit = "0"] = bounds[at] ?? [];
      return [{ name, kind, limit } as const];
    });
    const sumOf = parts?.map((part) => names[part] ?? "");
    return {
      key,
      ...(sumOf === undefined ? {} : { sumOf }),
      initial,
      final: initial,
      interval: { low: initial, high: initial },
      bounds: own,
      debits: [],
      credits: [],
    };
  });
  const byName = new Map(full.map((key) => [key.key, key]));
  for (const { id, effects } of admitted) {
    for (const { key, delta } of effects) {
      const held = byName.get(key);
      if (held === undefined) continue;
      const side = delta.startsWith("-") ? held.debits : held.credits;
      side.push({ id, amount: delta.replace("-", "") });
      held.final = String(BigInt(held.final) + BigInt(delta));
    }
  }
  return full;
}
