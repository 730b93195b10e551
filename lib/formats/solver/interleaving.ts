import * as z from "zod/mini";
import { encodeWith } from "../json/encode-with.ts";
import { stripByteOrderMark } from "../text/byte-order-mark.ts";
import { bigCountSchema, countSchema, inputFileSchema } from "./solver-values.ts";
import "../json/zod-messages.ts";

/** The value of a cell, which is a variable that the operations share. Integers are decimal strings. */
const cellValueSchema = z.strictObject({ cell: z.string(), value: z.json() });

const stepSchema = z.strictObject({
  /** The id of the operation that takes the step, and the step's number within that operation, from 1. */
  operation: z.string(),
  step: z.int().check(z.positive()),
  /** The cells in the order in which the step accesses them, with the value read or written. */
  reads: z.array(cellValueSchema),
  writes: z.array(cellValueSchema),
  /** The operation that could have continued but was interrupted by this step, or `null` if there is none. */
  preempts: z.nullable(z.string()),
  /** The operations that are blocked just before this step. */
  waiting: z.array(z.string()),
  /** All cells after the step. */
  state: z.array(cellValueSchema),
  /** The properties whose condition is true after the step, including those that are not checked at this point. */
  holds: z.array(z.string()),
});

const scheduleSchema = z.strictObject({
  property: z.string(),
  /** Whether the schedule violates an `always` property (`violation`) or satisfies a `sometimes` property (`witness`). */
  shows: z.enum(["violation", "witness"]),
  /**
   * Whether the schedule is minimal: no other schedule with this outcome has fewer preemptions, or the same number of
   * preemptions and fewer steps.
   */
  fewest: z.boolean(),
  preemptions: countSchema,
  steps: z.array(stepSchema),
});

const propertySchema = z.strictObject({
  name: z.string(),
  expect: z.enum(["always", "sometimes"]),
  // When the property is checked.
  moment: z.enum(["every step", "end"]),
  verdict: z.enum(["holds", "violated", "inconclusive"]),
  /** The reason for the verdict, if it needs one. */
  reason: z.nullable(z.string()),
  /** The cells that the property reads. */
  cells: z.array(z.string()),
  /**
   * The number of complete interleavings that violate an `always` property or satisfy a `sometimes` property. It is
   * `null` if the exploration was incomplete.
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
      /** The cells that the operation accessed during the exploration. */
      cells: z.array(z.string()),
      /** The index of the operation's group. Operations in different groups share no cell and no property. */
      component: countSchema,
    }),
  ),
  initial: z.array(cellValueSchema),
  properties: z.array(propertySchema),
  /**
   * Statistics of the exploration. It is `null` if a property was reported before the exploration began, or if only
   * one schedule was replayed.
   */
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
