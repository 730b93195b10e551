import * as z from "zod/mini";
import { encodeWith } from "../json/encode-with.ts";
import { stripByteOrderMark } from "../text/byte-order-mark.ts";
import { bigCountSchema, countSchema, inputFileSchema } from "./solver-values.ts";
import "../json/zod-messages.ts";

/** A cell's value. Integers are decimal strings. */
const cellValueSchema = z.strictObject({ cell: z.string(), value: z.json() });

const stepSchema = z.strictObject({
  /** The id of the operation that takes the step, and the step's number within that operation, from 1. */
  operation: z.string(),
  step: z.int().check(z.positive()),
  /** The cells in the order in which the step accesses them, with the value read or written. */
  reads: z.array(cellValueSchema),
  writes: z.array(cellValueSchema),
  /** The operation that this step interrupts although it could have continued, or `null`. */
  preempts: z.nullable(z.string()),
  /** Operations that have to wait before this step. */
  waiting: z.array(z.string()),
  /** All cells after the step. */
  state: z.array(cellValueSchema),
  /** The properties whose condition is true after the step, whether or not it is required then. */
  holds: z.array(z.string()),
});

const scheduleSchema = z.strictObject({
  property: z.string(),
  /** Whether it violates an `always` property or witnesses a `sometimes` property. */
  shows: z.enum(["violation", "witness"]),
  /** True when no schedule that shows this has fewer preemptions, or as many and fewer steps. */
  fewest: z.boolean(),
  preemptions: countSchema,
  steps: z.array(stepSchema),
});

const propertySchema = z.strictObject({
  name: z.string(),
  expect: z.enum(["always", "sometimes"]),
  moment: z.enum(["every step", "end"]),
  verdict: z.enum(["holds", "violated", "inconclusive"]),
  /** The reason for the verdict, if it needs one. */
  reason: z.nullable(z.string()),
  /** The cells that it reads. */
  cells: z.array(z.string()),
  /**
   * The number of complete interleavings that break an `always` or reach a `sometimes`; `null` if
   * exploration was incomplete.
   */
  interleavings: z.nullable(bigCountSchema),
  /** The index in `schedules` of its counterexample or witness. */
  schedule: z.nullable(countSchema),
});

export const interleavingSchema = z.strictObject({
  schema: z.literal("yichus.interleaving/1"),
  sources: z.array(inputFileSchema),
  scenario: inputFileSchema,
  operations: z.array(
    z.strictObject({
      id: z.string(),
      operation: z.string(),
      input: z.json(),
      /** The cells that it was seen to touch. */
      cells: z.array(z.string()),
      /** Operations of different components share no cell and no property. */
      component: countSchema,
    }),
  ),
  initial: z.array(cellValueSchema),
  properties: z.array(propertySchema),
  /** `null` when a property was reported before anything was explored, or one schedule was replayed. */
  explored: z.nullable(
    z.strictObject({
      /** The number of distinct states. States that differ only by swapping identical operations count once. */
      states: countSchema,
      /** The number of steps executed to find those states. */
      steps: countSchema,
      /**
       * The number of complete interleavings that the states represent, or `null` if the bound stopped the
       * exploration.
       */
      interleavings: z.nullable(bigCountSchema),
      /** The maximum number of steps to explore. */
      bound: countSchema,
      reduction: z.strictObject({
        components: countSchema,
        /** Groups of identical operations, which are distinguished only when counting. */
        symmetric: z.array(z.array(z.string())),
      }),
    }),
  ),
  /** The steps of the violation with the fewest preemptions, then the fewest steps. */
  schedule: z.array(stepSchema),
  schedules: z.array(scheduleSchema),
});

export type InterleavingResult = z.infer<typeof interleavingSchema>;
export type InterleavingProperty = z.infer<typeof propertySchema>;
export type InterleavingSchedule = z.infer<typeof scheduleSchema>;
export type InterleavingStep = z.infer<typeof stepSchema>;
export type CellValue = z.infer<typeof cellValueSchema>;

export function encodeInterleaving(interleaving: InterleavingResult): string {
  return encodeWith(interleavingSchema, interleaving);
}

/** Parses a result. Throws a Zod error that names the invalid field. */
export function decodeInterleaving(text: string): InterleavingResult {
  return interleavingSchema.parse(JSON.parse(stripByteOrderMark(text)));
}
