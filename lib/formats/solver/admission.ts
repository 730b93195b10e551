import * as z from "zod/mini";
import { stripByteOrderMark } from "../text/byte-order-mark.ts";
import {
  type admittedIffSchema,
  type boundWhyTraceSchema,
  operationSchema,
  operationV2Schema,
  type propertyWhyTraceSchema,
} from "./admission-operation.ts";
import { replaySchema, replayV2Schema } from "./admission-replay.ts";
import { countSchema, inputFileSchema, integerSchema } from "./solver-values.ts";
import "../json/zod-messages.ts";

const reservationSchema = z.strictObject({ id: z.string(), amount: integerSchema });

const boundSchema = z.strictObject({
  name: z.string(),
  kind: z.enum(["at_least", "at_most"]),
  limit: integerSchema,
});

const keySchema = z.strictObject({
  key: z.string(),
  /** For a sum that is bounded like a key and named after its bound: the keys that it adds up. */
  sumOf: z.optional(z.array(z.string())),
  initial: integerSchema,
  final: integerSchema,
  /** The lowest and the highest balance that any order of the admitted operations can lead to. */
  interval: z.strictObject({ low: integerSchema, high: integerSchema }),
  bounds: z.array(boundSchema),
  /**
   * The range of initial balances for which all decidable operations together keep this key's bounds in
   * every order; `null` for an unlimited side.
   */
  independentIff: z.optional(
    z.strictObject({
      initialAtLeast: z.nullable(integerSchema),
      initialAtMost: z.nullable(integerSchema),
    }),
  ),
  /** Admitted operations that lower or raise the balance, in arrival order. */
  debits: z.array(reservationSchema),
  credits: z.array(reservationSchema),
});

const componentSchema = z.strictObject({
  /** The keys that its properties read. */
  keys: z.array(z.string()),
  properties: z.array(z.string()),
  candidates: z.array(z.string()),
  /** False when it is larger than the search bound. */
  searched: z.boolean(),
  admitted: z.array(z.string()),
  order: z.array(z.string()),
  /**
   * The number of orders of the admitted operations that keep the properties, and of all orders. `null` if none was
   * admitted.
   */
  safeOrders: z.nullable(integerSchema),
  allOrders: z.nullable(integerSchema),
});

/**
 * The largest admissible set and its proof. `table`: all subsets were checked. `sorted prefix`: the smallest
 * operations fit and the next one does not. `bound`: `size` is an upper bound, and the true maximum may be lower.
 */
const bestSizeSchema = z.strictObject({
  size: countSchema,
  proof: z.enum(["table", "sorted prefix", "bound"]),
});

const priceSchema = z.strictObject({
  admitted: countSchema,
  bestAnyOrder: bestSizeSchema,
  arrivalSerial: countSchema,
  bestFixedOrder: bestSizeSchema,
});

const leadingFields = {
  sources: z.array(inputFileSchema),
  batch: inputFileSchema,
  /** The operations that earlier batches deferred. They come before those of the batch. */
  carried: z.optional(inputFileSchema),
  searchBound: countSchema,
  /** How the admitted set was chosen: greedily in arrival order, or as large as possible. */
  mode: z.enum(["greedy", "maximum"]),
  keys: z.array(keySchema),
};

const trailingFields = {
  components: z.array(componentSchema),
  admitted: z.array(z.string()),
  /** `any` if no admitted operation needed a search; otherwise the order that the write must follow. */
  order: z.union([z.literal("any"), z.array(z.string())]),
  /** The carried-over operations that `starvingAge` or more batches have now deferred. */
  starving: z.optional(z.array(z.string())),
  /** The number of writes needed to commit the admitted operations one by one (`serial`), and as one set (`escrow`). */
  rounds: z.strictObject({ serial: countSchema, escrow: countSchema }),
  /** `null` when nothing was decided. */
  price: z.nullable(priceSchema),
};

export const admissionSchema = z.strictObject({
  schema: z.literal("yichus.admission/1"),
  ...leadingFields,
  operations: z.array(operationSchema),
  ...trailingFields,
  replay: replaySchema,
});

/** Version 2, used only when a result needs a field that version 1 lacks. */
export const admissionV2Schema = z.strictObject({
  schema: z.literal("yichus.admission/2"),
  /** The state that the batch was decided on, if one was given. `keys` then lists only the keys that the batch touches. */
  state: z.optional(z.strictObject({ ...inputFileSchema.shape, keys: countSchema })),
  /** Operations were declared as data alone, so there was no handler to replay. */
  handlers: z.optional(z.literal("none")),
  /** The decimal places of the user's amounts. All numbers in the result are in whole units. */
  scale: z.optional(z.int().check(z.gte(1), z.lte(18))),
  /** Set when the state is a database table. `operations` leaves out the ids that were already applied. */
  database: z.optional(
    z.strictObject({ committed: z.boolean(), alreadyApplied: z.array(z.string()) }),
  ),
  ...leadingFields,
  operations: z.array(operationV2Schema),
  ...trailingFields,
  replay: replayV2Schema,
});

/** A result of either version. */
export type Admission = Omit<z.infer<typeof admissionV2Schema>, "schema"> & {
  readonly schema: `yichus.admission/${1 | 2}`;
};

export const anyAdmissionSchema: z.ZodMiniType<Admission, Admission> = z.discriminatedUnion(
  "schema",
  [admissionSchema, admissionV2Schema],
);

export type AdmissionKey = z.infer<typeof keySchema>;
export type AdmissionOperation = z.infer<typeof operationV2Schema>;
export type AdmissionComponent = z.infer<typeof componentSchema>;
export type AdmissionPrice = z.infer<typeof priceSchema>;
export type AdmissionReplay = z.infer<typeof replayV2Schema>;
export type ModelDrift = NonNullable<AdmissionReplay["drift"]>;
export type BoundWhyTrace = z.infer<typeof boundWhyTraceSchema>;
export type PropertyWhyTrace = z.infer<typeof propertyWhyTraceSchema>;
export type AdmittedIff = z.infer<typeof admittedIffSchema>;

/** Parses an admission result. Throws a Zod error that names the invalid field. */
export function decodeAdmission(text: string): Admission {
  return anyAdmissionSchema.parse(JSON.parse(stripByteOrderMark(text)));
}
