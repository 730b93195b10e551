import * as z from "zod";
import { toCanonicalJson } from "../json/canonical-json.ts";
import { idSchema } from "./ledger-values.ts";

/** The outcome of applying one event from an events file to the ledger. */
const eventOutcomeSchema = z.strictObject({
  event: idSchema,
  type: z.string(),
  /**
   * `applied`: the event's journals are in the ledger. `parked`: the event was recorded, but could not be applied and
   * needs manual attention. `refused`: the event was rejected, and nothing was written.
   */
  outcome: z.enum(["applied", "parked", "refused"]),
  /** The event's journals; `replayed` marks those that already existed. */
  journals: z.array(z.strictObject({ journal: idSchema, key: z.string(), replayed: z.boolean() })),
  problem: z.strictObject({ code: z.string(), message: z.string() }).nullable(),
});

export const applyReportSchema = z.strictObject({
  schema: z.literal("evenly.application/1"),
  events: z.array(eventOutcomeSchema),
});

export type ApplyReport = z.output<typeof applyReportSchema>;

export function encodeApplyReport(report: ApplyReport): string {
  return toCanonicalJson(z.encode(applyReportSchema, report));
}
