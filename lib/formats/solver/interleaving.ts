import * as z from "zod/mini";
import { encodeWith } from "../json/encode-with.ts";
import { withoutMark } from "../text/byte-order-mark.ts";
import { bigCount, count, file } from "./solver-values.ts";
import "../json/zod-words.ts";

/** What a cell holds; integers are decimal text. */
const held = z.strictObject({ cell: z.string(), value: z.json() });

export const stepSchema = z.strictObject({
  /** The id of the operation that steps, and the number of the step among its own, from 1. */
  operation: z.string(),
  step: z.int().check(z.positive()),
  /** In the order in which the step does it. A value is what was read, or is left there. */
  reads: z.array(held),
  writes: z.array(held),
  /** The operation that this step interrupts although it could have continued, or `null`. */
  preempts: z.nullable(z.string()),
  /** Operations that have to wait before this step. */
  waiting: z.array(z.string()),
  /** All cells after the step. */
  state: z.array(held),
  /** The properties whose condition is true after the step, whether or not it is required then. */
  holds: z.array(z.string()),
});

export const scheduleSchema = z.strictObject({
  property: z.string(),
  /** Whether it breaks an always or reaches a sometimes. */
  shows: z.enum(["violation", "witness"]),
  /** True when no schedule that shows this has fewer preemptions, or as many and fewer steps. */
  fewest: z.boolean(),
  preemptions: count,
  steps: z.array(stepSchema),
});

export const propertySchema = z.strictObject({
  name: z.string(),
  expect: z.enum(["always", "sometimes"]),
  moment: z.enum(["every step", "end"]),
  verdict: z.enum(["holds", "violated", "inconclusive"]),
  /** Why, where the verdict alone does not say it. */
  reason: z.nullable(z.string()),
  /** The cells that it reads. */
  cells: z.array(z.string()),
  /**
   * The number of complete interleavings that break an `always` or reach a `sometimes`; `null` if
   * exploration was incomplete.
   */
  interleavings: z.nullable(bigCount),
  /** The place in `schedules` of the one that shows it. */
  schedule: z.nullable(count),
});

export const interleavingSchema = z.strictObject({
  schema: z.literal("yichus.interleaving/1"),
  sources: z.array(file),
  scenario: file,
  operations: z.array(
    z.strictObject({
      id: z.string(),
      operation: z.string(),
      input: z.json(),
      /** The cells that it was seen to touch. */
      cells: z.array(z.string()),
      /** Operations of different components share no cell and no property. */
      component: count,
    }),
  ),
  initial: z.array(held),
  properties: z.array(propertySchema),
  /** `null` when a property was reported before anything was explored, or one schedule was replayed. */
  explored: z.nullable(
    z.strictObject({
      /** States that differ only in which operation has which steps left count once. */
      states: count,
      /** Steps taken to find them. */
      steps: count,
      /** Whole interleavings that they stand for; `null` when the bound stopped it. */
      interleavings: z.nullable(bigCount),
      /** The most steps that are taken. */
      bound: count,
      reduction: z.strictObject({
        components: count,
        /** Equal operations, which are told apart in counts only. */
        symmetric: z.array(z.array(z.string())),
      }),
    }),
  ),
  /** The steps of the violation with the fewest preemptions, then the fewest steps. */
  schedule: z.array(stepSchema),
  schedules: z.array(scheduleSchema),
});

export type Interleaving = z.infer<typeof interleavingSchema>;
export type InterleavingProperty = z.infer<typeof propertySchema>;
export type InterleavingSchedule = z.infer<typeof scheduleSchema>;
export type InterleavingStep = z.infer<typeof stepSchema>;
export type HeldValue = z.infer<typeof held>;

export function encodeInterleaving(interleaving: Interleaving): string {
  return encodeWith(interleavingSchema, interleaving);
}

/** Reads a result's text. Throws a zod error that names the field. */
export function decodeInterleaving(text: string): Interleaving {
  return interleavingSchema.parse(JSON.parse(withoutMark(text)));
}
