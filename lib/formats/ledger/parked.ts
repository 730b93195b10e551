import * as z from "zod";
import { toCanonicalJson } from "../json/canonical-json.ts";
import { idSchema, instantSchema } from "./ledger-values.ts";

/** An event that the ledger could not apply, and that needs manual attention. */
const parkedDetailSchema = z.strictObject({
  event: idSchema,
  group: idSchema,
  /**
   * The entry that the event concerns, such as `expense:…`. Later events for the same entry are held back until this
   * one is resolved.
   */
  subject: z.string(),
  type: z.string(),
  reason: z.string(),
  since: instantSchema,
  /** The event's raw payload, even if it cannot be parsed as an event. */
  payload: z.json(),
});

export const parkedSchema = z.strictObject({
  schema: z.literal("evenly.parked/1"),
  events: z.array(parkedDetailSchema),
});

export type ParkedEvent = z.output<typeof parkedDetailSchema>;
export type ParkedReport = z.output<typeof parkedSchema>;

export function encodeParked(parked: ParkedReport): string {
  return toCanonicalJson(z.encode(parkedSchema, parked));
}
