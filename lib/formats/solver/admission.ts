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
import { amountSchema, countSchema, inputFileSchema, integerSchema } from "./solver-values.ts";
import "../json/zod-messages.ts";

const reservationSchema = z.strictObject({ id: z.string(), amount: amountSchema });

const boundSchema = z.strictObject({
  name: z.string(),
  kind: z.enum(["at_least", "at_most"]),
  limit: amountSchema,
});

const keySchema = z.strictObject({
  key: z.string(),
  /**
   * Present if this entry is a bounded sum of other keys, and lists those keys. Such an entry is named after its
   * bound.
   */
  sumOf: z.optional(z.array(z.string())),
  initial: amountSchema,
  final: amountSchema,
  /** The lowest and the highest balance that any order of the admitted operations can lead to. */
  interval: z.strictObject({ low: amountSchema, high: amountSchema }),
  bounds: z.array(boundSchema),
  /**
   * The range of initial balances for which this key stays within its bounds in every order of all decidable
   * operations ("iff" means "if and only if"). A limit is `null` if the range is unbounded on that side.
   */
  independentIff: z.optional(
    z.strictObject({
      initialAtLeast: z.nullable(amountSchema),
      initialAtMost: z.nullable(amountSchema),
    }),
  ),
  /** Admitted operations that lower or raise the balance, in arrival order. */
  debits: z.array(reservationSchema),
  credits: z.array(reservationSchema),
});

/**
 * A group of operations whose orders are searched together, because of the properties (invariants other than bounds)
 * that they affect.
 */
const componentSchema = z.strictObject({
  /** The keys that the component's properties read. */
  keys: z.array(z.string()),
  properties: z.array(z.string()),
  candidates: z.array(z.string()),
  /** Whether the component's orders were searched. It is false if the component is larger than the search bound. */
  searched: z.boolean(),
  admitted: z.array(z.string()),
  order: z.array(z.string()),
  /**
   * The number of orders of the admitted operations that satisfy the properties. `allOrders` is the total number of
   * orders. Both are `null` if no operation was admitted.
   */
  safeOrders: z.nullable(integerSchema),
  allOrders: z.nullable(integerSchema),
});

/**
 * The size of the largest admissible set of operations, and how it was proved. `table` means that all subsets were
 * checked. `sorted prefix` means that the smallest operations fit and the next one does not. `bound` means that `size`
 * is only an upper bound, and the true maximum may be lower.
 */
const bestSizeSchema = z.strictObject({
  size: countSchema,
  proof: z.enum(["table", "sorted prefix", "bound"]),
});

/**
 * The cost of guaranteeing safety in every order: how many operations were admitted, and how many other policies would
 * admit.
 */
const priceSchema = z.strictObject({
  admitted: countSchema,
  bestAnyOrder: bestSizeSchema,
  arrivalSerial: countSchema,
  bestFixedOrder: bestSizeSchema,
});

const leadingFields = {
  sources: z.array(inputFileSchema),
  batch: inputFileSchema,
  /** The file of operations that earlier batches deferred. They are considered before the operations of this batch. */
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
  /** The comparison with other admission policies, or `null` when nothing was decided. */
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
  /** Present if the operations were declared only as data, so that there was no handler to replay. */
  handlers: z.optional(z.literal("none")),
  /**
   * The number of decimal places in the user's amounts. All numbers in the result are integers, scaled by this many
   * places.
   */
  scale: z.optional(z.int().check(z.gte(1), z.lte(18))),
  /** Set when the state is a database table. `operations` leaves out the ids that were already applied or failed. */
  database: z.optional(
    z.strictObject({
      committed: z.boolean(),
      alreadyApplied: z.array(z.string()),
      /** The operations that the database rejected, if any. `index` is the position among these and `operations`. */
      failed: z.optional(
        z.array(
          z.strictObject({
            id: z.string(),
            message: z.string(),
            operation: z.optional(z.string()),
            index: z.optional(countSchema),
          }),
        ),
      ),
      /** The operations whose writes leave a limit without `check` false. Absent if there are none. */
      warnings: z.optional(z.array(z.strictObject({ id: z.string(), message: z.string() }))),
      /**
       * Present if the operations were decided one at a time, because their rules read rows that they may change. Each
       * operation then has a step with the keys that it was decided on. The result's own `keys` adds up the steps, and has
       * each key's first bounds. Release 0.5.0 left it empty.
       */
      steps: z.optional(
        z.array(z.strictObject({ keys: z.array(keySchema), price: z.nullable(priceSchema) })),
      ),
    }),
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
