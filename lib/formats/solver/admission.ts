import * as z from "zod/mini";
import { withoutMark } from "../text/byte-order-mark.ts";
import {
  type admittedIffSchema,
  type boundWhySchema,
  newerOperationSchema,
  operationSchema,
  type propertyWhySchema,
} from "./admission-operation.ts";
import { newerReplaySchema, replaySchema } from "./admission-replay.ts";
import { count, file, integer } from "./solver-values.ts";
import "../json/zod-words.ts";

const held = z.strictObject({ id: z.string(), amount: integer });

const bound = z.strictObject({
  name: z.string(),
  kind: z.enum(["at_least", "at_most"]),
  limit: integer,
});

export const keySchema = z.strictObject({
  key: z.string(),
  /** For a sum that is bounded like a key, and called after its bound: the keys that it adds up. */
  sumOf: z.optional(z.array(z.string())),
  initial: integer,
  final: integer,
  /** The lowest and the highest balance that any order of the admitted operations can lead to. */
  interval: z.strictObject({ low: integer, high: integer }),
  bounds: z.array(bound),
  /**
   * The range of initial balances for which all decidable operations together keep this key's bounds in
   * every order; `null` for an unlimited side.
   */
  independentIff: z.optional(
    z.strictObject({ initialAtLeast: z.nullable(integer), initialAtMost: z.nullable(integer) }),
  ),
  /** Admitted operations that lower or raise the balance, in arrival order. */
  debits: z.array(held),
  credits: z.array(held),
});

export const componentSchema = z.strictObject({
  /** The keys that its properties read. */
  keys: z.array(z.string()),
  properties: z.array(z.string()),
  candidates: z.array(z.string()),
  /** False when it is larger than the search bound. */
  searched: z.boolean(),
  admitted: z.array(z.string()),
  order: z.array(z.string()),
  /** How many of all orders of the admitted ones keep the properties; `null` when none was admitted. */
  safeOrders: z.nullable(integer),
  allOrders: z.nullable(integer),
});

/**
 * `table`: all subsets were looked at. `sorted prefix`: the smallest fit and the next one does not.
 * `bound`: no more than `size` is possible, and less may be.
 */
const best = z.strictObject({ size: count, proof: z.enum(["table", "sorted prefix", "bound"]) });

export const priceSchema = z.strictObject({
  admitted: count,
  bestAnyOrder: best,
  arrivalSerial: count,
  bestFixedOrder: best,
});

const before = {
  sources: z.array(file),
  batch: file,
  /** The operations that earlier batches had left out; they stand before those of the batch. */
  carried: z.optional(file),
  searchBound: count,
  /** How the set was chosen: in arrival order, or as large as one can be. */
  mode: z.enum(["greedy", "maximum"]),
  keys: z.array(keySchema),
};

const after = {
  components: z.array(componentSchema),
  admitted: z.array(z.string()),
  /** `any` when no admitted operation was searched for; else the order that the write has to follow. */
  order: z.union([z.literal("any"), z.array(z.string())]),
  /** Carried operations that `starvingAge` or more batches have now left out. */
  starving: z.optional(z.array(z.string())),
  /** Writes needed: one by one, and as one set. */
  rounds: z.strictObject({ serial: count, escrow: count }),
  /** `null` when nothing was decided. */
  price: z.nullable(priceSchema),
};

export const admissionSchema = z.strictObject({
  schema: z.literal("yichus.admission/1"),
  ...before,
  operations: z.array(operationSchema),
  ...after,
  replay: replaySchema,
});

/** Version 2, used only when a result needs a field that version 1 lacks. */
export const newerAdmissionSchema = z.strictObject({
  schema: z.literal("yichus.admission/2"),
  /** The state that it was decided on, where one was given; `keys` are then those that the batch touches. */
  state: z.optional(z.strictObject({ ...file.shape, keys: count })),
  /** Operations were declared as data alone, so there was no handler to replay. */
  handlers: z.optional(z.literal("none")),
  /** The decimal places of the user's amounts. All numbers in the result are in whole units. */
  scale: z.optional(z.int().check(z.gte(1), z.lte(18))),
  /** Set when the state is a database table. `operations` leaves out the ids that were already applied. */
  database: z.optional(
    z.strictObject({ committed: z.boolean(), alreadyApplied: z.array(z.string()) }),
  ),
  ...before,
  operations: z.array(newerOperationSchema),
  ...after,
  replay: newerReplaySchema,
});

/** A result of either version. */
export type Admission = Omit<z.infer<typeof newerAdmissionSchema>, "schema"> & {
  readonly schema: `yichus.admission/${1 | 2}`;
};

export const anyAdmissionSchema: z.ZodMiniType<Admission, Admission> = z.discriminatedUnion(
  "schema",
  [admissionSchema, newerAdmissionSchema],
);

export type AdmissionKey = z.infer<typeof keySchema>;
export type AdmissionOperation = z.infer<typeof newerOperationSchema>;
export type AdmissionComponent = z.infer<typeof componentSchema>;
export type AdmissionPrice = z.infer<typeof priceSchema>;
export type AdmissionReplay = z.infer<typeof newerReplaySchema>;
export type Drift = NonNullable<AdmissionReplay["drift"]>;
export type BoundWhy = z.infer<typeof boundWhySchema>;
export type PropertyWhy = z.infer<typeof propertyWhySchema>;
export type AdmittedIff = z.infer<typeof admittedIffSchema>;

/** Reads an admission's text. Throws a zod error that names the field. */
export function decodeAdmission(text: string): Admission {
  return anyAdmissionSchema.parse(JSON.parse(withoutMark(text)));
}
