import * as z from "zod/mini";
import { markAmounts } from "../json/amount-marks.ts";
import {
  type Admission,
  type AdmissionKey,
  type AdmissionOperation,
  admissionV2Schema,
} from "./admission.ts";
import { operationV2Schema } from "./admission-operation.ts";
import type { LazyAdmission } from "./encode-admission.ts";
import { amountSchema, countSchema } from "./solver-values.ts";

const fullShape = admissionV2Schema.shape;

/**
 * A compact form of an admission result, about the size of the batch file. It contains the verdicts and the numbers
 * that they are based on. It omits the operations' inputs, and the explanations for operations that a bound deferred,
 * which `yichus explain` recomputes.
 */
export const compactSchema = z.strictObject({
  schema: z.literal("yichus.compact/1"),
  state: fullShape.state,
  handlers: fullShape.handlers,
  scale: fullShape.scale,
  database: fullShape.database,
  sources: fullShape.sources,
  batch: fullShape.batch,
  carried: fullShape.carried,
  searchBound: fullShape.searchBound,
  mode: fullShape.mode,
  /** Name, kind and limit of each distinct bound. */
  bounds: z.array(z.tuple([z.string(), z.enum(["at_least", "at_most"]), amountSchema])),
  /**
   * For each key: its name, its initial balance, its indexes into `bounds` and, if it is a sum of keys, the indexes of
   * those keys.
   */
  keys: z.array(
    z.union([
      z.tuple([z.string(), amountSchema, z.array(countSchema)]),
      z.tuple([z.string(), amountSchema, z.array(countSchema), z.array(countSchema)]),
    ]),
  ),
  components: fullShape.components,
  order: fullShape.order,
  price: fullShape.price,
  replay: fullShape.replay,
  /**
   * Each operation's id and verdict, followed by pairs of key index and change. The verdict is 1 for admitted, 0 for
   * deferred by a bound, and otherwise the operation's entry from the full result.
   */
  operations: z.array(
    z.tuple(
      [
        z.string(),
        z.union([z.literal(0), z.literal(1), markAmounts(z.json(), { holds: operationV2Schema })]),
      ],
      z.union([countSchema, amountSchema]),
    ),
  ),
});

export type CompactAdmission = z.infer<typeof compactSchema>;

type KeyIndexes = ReadonlyMap<string, number>;

/** Yields the compact form in chunks, one operation per line. */
export function* streamCompactJson(admission: LazyAdmission): Generator<string> {
  const { state, handlers, scale, sources, batch, carried, searchBound, mode } = admission;
  const { database, components, order, price, replay } = admission;
  const { bounds, keys, keyIndexes } = indexKeys(admission.keys);
  const leadingFields = {
    schema: "yichus.compact/1",
    state,
    handlers,
    scale,
    database,
    sources,
    batch,
    carried,
  };
  const remainingFields = { searchBound, mode, bounds, keys, components, order, price, replay };
  yield `${JSON.stringify({ ...leadingFields, ...remainingFields }).slice(0, -1)},"operations":[`;
  // Operations that were decided one at a time share no keys that their entries could be recomputed from.
  const isSerial = database?.steps !== undefined;
  let separator = "\n";
  for (const operation of admission.operations) {
    const changes = (isSerial ? [] : operation.effects).flatMap(({ key, delta }) => [
      getKeyIndex(keyIndexes, key),
      delta,
    ]);
    const verdict = isSerial ? omitInput(operation) : toCompactVerdict(operation);
    yield separator + JSON.stringify([operation.id, verdict, ...changes]);
    separator = ",\n";
  }
  yield "\n]}\n";
}

function toCompactVerdict(operation: AdmissionOperation): unknown {
  if (operation.verdict === "admitted" && operation.path === "escrow") return 1;
  const isDeferredByBound =
    operation.verdict === "deferred" &&
    operation.path === "escrow" &&
    operation.effects.length > 0 &&
    !omitsRange(operation) &&
    operation.why.every((deferralReason) => "bound" in deferralReason);
  return isDeferredByBound ? 0 : omitInput(operation);
}

/** Returns whether an explained deferral lacks the range that `yichus explain` would compute from its effects. */
function omitsRange({
  why,
  admittedIff,
  effects,
}: Extract<AdmissionOperation, { verdict: "deferred" }>): boolean {
  if (admittedIff !== undefined || why.length === 0) return false;
  return new Set(effects.map(({ delta }) => delta.replace("-", ""))).size === 1;
}

function omitInput({ input: _, ...withoutInput }: AdmissionOperation): unknown {
  return withoutInput;
}

/** Lists each distinct bound once, and lets keys refer to bounds by index. A result lists a sum after its keys. */
function indexKeys(
  keys: Iterable<AdmissionKey>,
): Pick<CompactAdmission, "bounds" | "keys"> & { readonly keyIndexes: KeyIndexes } {
  const bounds: CompactAdmission["bounds"] = [];
  const boundIndexes = new Map<string, number>();
  const keyIndexes = new Map<string, number>();
  const compactKeys: CompactAdmission["keys"] = [];
  for (const { key, initial, bounds: keyBounds, sumOf } of keys) {
    const keyBoundIndexes = keyBounds.map(({ name, kind, limit }) => {
      const boundKey = JSON.stringify([name, kind, limit]);
      const boundIndex = boundIndexes.get(boundKey) ?? bounds.push([name, kind, limit]) - 1;
      boundIndexes.set(boundKey, boundIndex);
      return boundIndex;
    });
    keyIndexes.set(key, compactKeys.length);
    const summedKeyIndexes = sumOf?.map((summedKey) => getKeyIndex(keyIndexes, summedKey));
    compactKeys.push(
      summedKeyIndexes === undefined
        ? [key, initial, keyBoundIndexes]
        : [key, initial, keyBoundIndexes, summedKeyIndexes],
    );
  }
  return { bounds, keys: compactKeys, keyIndexes };
}

function getKeyIndex(keyIndexes: KeyIndexes, key: string): number {
  const index = keyIndexes.get(key);
  if (index === undefined)
    throw new Error(`the result does not list the key ${JSON.stringify(key)}`);
  return index;
}

/**
 * Expands a compact result to the full form. Every input is null, and an operation that a bound deferred has an empty
 * list of reasons (`why`).
 */
export function expandCompact(compact: CompactAdmission): Admission {
  const { schema: _, bounds, keys, operations, ...otherFields } = compact;
  const names = keys.map(([key]) => key);
  const expandedOperations = operations.map(([id, verdict, ...changes]): AdmissionOperation => {
    const effects: { key: string; delta: string }[] = [];
    for (let index = 0; index < changes.length; index += 2) {
      effects.push({ key: names[Number(changes[index])] ?? "", delta: String(changes[index + 1]) });
    }
    if (verdict !== 0 && verdict !== 1)
      return { ...(verdict as object), input: null } as AdmissionOperation;
    const footprint = effects.map(({ key }) => key);
    const common = { id, operation: "", input: null, footprint, effects, path: "escrow" } as const;
    return verdict === 1
      ? { ...common, verdict: "admitted" }
      : { ...common, verdict: "deferred", why: [] };
  });
  const admitted = expandedOperations.filter(({ verdict }) => verdict === "admitted");
  return {
    schema: "yichus.admission/2",
    ...otherFields,
    keys: rebuildKeys(admitted, { bounds, keys, names }),
    operations: expandedOperations,
    admitted: admitted.map(({ id }) => id),
    rounds: { serial: admitted.length, escrow: Math.min(admitted.length, 1) },
  };
}

/** Rebuilds the keys with the debits and credits of the admitted operations. */
function rebuildKeys(
  admitted: readonly AdmissionOperation[],
  {
    bounds,
    keys,
    names,
  }: Pick<CompactAdmission, "bounds" | "keys"> & { readonly names: readonly string[] },
): AdmissionKey[] {
  const expandedKeys = keys.map(
    ([key, initial, keyBoundIndexes, summedKeyIndexes]): AdmissionKey => {
      const keyBounds = keyBoundIndexes.flatMap((index) => {
        const [name = "", kind = "at_least", limit = "0"] = bounds[index] ?? [];
        return [{ name, kind, limit } as const];
      });
      const sumOf = summedKeyIndexes?.map((summedKey) => names[summedKey] ?? "");
      return {
        key,
        ...(sumOf === undefined ? {} : { sumOf }),
        initial,
        final: initial,
        interval: { low: initial, high: initial },
        bounds: keyBounds,
        debits: [],
        credits: [],
      };
    },
  );
  const byName = new Map(expandedKeys.map((key) => [key.key, key]));
  for (const { id, effects } of admitted) {
    for (const { key, delta } of effects) {
      const entry = byName.get(key);
      if (entry === undefined) continue;
      const reservations = delta.startsWith("-") ? entry.debits : entry.credits;
      reservations.push({ id, amount: delta.replace("-", "") });
      entry.final = String(BigInt(entry.final) + BigInt(delta));
    }
  }
  return expandedKeys;
}
