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
 * An admission that is about as long as its batch: what was decided, and the numbers that it was decided by. Inputs
 * are in the batch. Why an operation was left out by a bound follows from these, and is worked out when it is asked.
 */
export const compactSchema = z.strictObject({
  schema: z.literal("yichus.compact/1"),
  state: whole.state,
  handlers: whole.handlers,
  sources: whole.sources,
  batch: whole.batch,
  carried: whole.carried,
  searchBound: whole.searchBound,
  mode: whole.mode,
  /** Name, kind and limit of each bound that differs. */
  bounds: z.array(z.tuple([z.string(), z.enum(["at_least", "at_most"]), integer])),
  /** Name, balance at the start and bounds, by their place; then the keys that a sum adds up, by their place. */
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
   * Id and verdict: 1 admitted, 0 left out by a bound, else what the whole result says of it; then each key that
   * changes, by its place, and by how much.
   */
  operations: z.array(
    z.tuple(
      [z.string(), z.union([z.literal(0), z.literal(1), z.json()])],
      z.union([count, integer]),
    ),
  ),
});

export type Compact = z.infer<typeof compactSchema>;

/** The text of the short form, an operation a line, in pieces. */
export function* compactText(admission: AdmissionInParts): Generator<string> {
  const { state, handlers, sources, batch, carried, searchBound, mode } = admission;
  const { components, order, price, replay } = admission;
  const { bounds, keys } = numbered(admission.keys);
  const places = new Map(keys.map(([key], place) => [key, place]));
  const before = { schema: "yichus.compact/1", state, handlers, sources, batch, carried };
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

/** Keys share few bounds, so each stands once. */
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

/** The admission as far as the short form tells it: no inputs, and why without what follows from the numbers. */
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

/** Keys with those who hold what they have, which is what was admitted. */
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
