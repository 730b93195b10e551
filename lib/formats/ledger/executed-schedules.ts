import * as z from "zod";
import { encodeWith } from "../json/encode-with.ts";

const fileSchema = z.strictObject({
  path: z.string(),
  sha256: z.string().regex(/^[0-9a-f]{64}$/, "64 lowercase hex digits"),
});

const cellValueSchema = z.strictObject({ cell: z.string(), value: z.json() });

/** A model's schedules, executed step by step on a PostgreSQL server, with the states observed there. */
export const executedSchedulesSchema = z.strictObject({
  schema: z.literal("evenly.schedules/1"),
  scenario: fileSchema,
  /** The model checker's result, from which the schedules come. */
  model: fileSchema,
  schedules: z.array(
    z.strictObject({
      property: z.string(),
      // Whether the schedule is a counterexample to the property, or a witness that it can hold.
      shows: z.enum(["violation", "witness"]),
      steps: z.array(
        z.strictObject({
          operation: z.string(),
          step: z.int().positive(),
          /** The operations that had started their next step before this step, and were blocked. */
          waiting: z.array(z.string()),
          /**
           * The values of the model's cells (its shared variables) after the step, for those that the scenario can
           * read with a query.
           */
          state: z.array(cellValueSchema),
        }),
      ),
      /** The first difference between server and model, or `null`. */
      difference: z.string().nullable(),
    }),
  ),
});

export type ExecutedSchedules = z.infer<typeof executedSchedulesSchema>;

export function encodeExecutedSchedules(executed: ExecutedSchedules): string {
  return encodeWith(executedSchedulesSchema, executed);
}

/** Parses the document. Throws a Zod error that names the invalid field. */
export function decodeExecutedSchedules(text: string): ExecutedSchedules {
  return executedSchedulesSchema.parse(JSON.parse(text));
}
