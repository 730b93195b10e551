// The parts of a settings file that only `--save` writes.

import { raceSchema } from "@receipts/formats/solver/race.ts";
import * as z from "zod/mini";
import { ignorableOrders } from "../../common/ignored-orders.ts";
import { RaceProblem } from "../../common/problem.ts";
import { type HeaderList, parseCall, type RequestSettings } from "./parse-call.ts";

const stringMapSchema = z.record(z.string(), z.string());
const limitSchema = z.int().check(z.positive());

/** The circumstances in which a scan found a race. */
export const recordingSchema = z.strictObject({
  /** If it was `broken`, a race in which only a status differs passes, as it would in a scan. */
  verdict: z.enum(["broken", "differs"]),
  /** The scan's options. The flags of the same names replace them. */
  levels: z.optional(
    z.readonly(z.array(raceSchema.shape.levels.def.element.shape.level).check(z.minLength(1))),
  ),
  preemptions: z.optional(z.int().check(z.nonnegative())),
  runs: z.optional(limitSchema),
  steps: z.optional(limitSchema),
  ignoreOrder: z.optional(z.readonly(z.array(z.enum(ignorableOrders)))),
  /** When the first request was recorded, in milliseconds since the epoch. Later expiry times are postponed. */
  recordedAt: z.int(),
  /** The time zone of the scan. The servers run in it, because rows may hold local times. */
  timeZone: z.optional(
    z.string().check(z.refine(isTimeZone, "expected a time zone, such as Asia/Tokyo")),
  ),
  /** The values of the setup and the prepare command, such as a key that has signed the recorded tokens. */
  values: stringMapSchema,
  /** The tables that the first request changed. A race that leaves one unchanged has not repeated the request. */
  changedTables: z.array(z.string()),
  /** Whether one request makes the application reject the other. A race without a rejection has not met that check. */
  hasRejection: z.optional(z.boolean()),
  /** The writes that such a rejection prevents. They also reveal one that has the recorded status. */
  skippedWrites: z.optional(z.array(z.strictObject({ call: z.string(), table: z.string() }))),
  /** A dump that replaces the setup's schema. It is present only if the schema changed during the scan. */
  schema: z.optional(z.string()),
  /** The rows that replace those of the setup. */
  tables: z.record(
    z.string(),
    z.strictObject({
      columns: z.array(z.string()),
      rows: z.array(z.array(z.nullable(z.string()))),
    }),
  ),
  /** The arguments of `setval`. */
  sequences: z.record(z.string(), z.string().check(z.regex(/^-?\d+, (?:true|false)$/))),
});

export type SavedRecording = z.infer<typeof recordingSchema>;

/** A request that is sent as it is: no `{{NAME}}` is replaced, and no content type is added. */
export const recordedCallSchema = z.strictObject({
  recorded: z.string().check(z.regex(/^\S+ [!-\xff]+$/, "expected a method and a path")),
  headers: stringMapSchema,
  body: z.optional(z.string()),
  /** A body that is not UTF-8. */
  base64: z.optional(z.base64()),
  /** The status with which the request succeeded. */
  status: z.int(),
});

export type RecordedCall = z.infer<typeof recordedCallSchema>;

export function parseRecordedCall(
  name: string,
  { recorded, body, base64, status }: RecordedCall,
  headers: HeaderList,
): RequestSettings {
  if (body !== undefined && base64 !== undefined)
    throw new RaceProblem("a request has one body. Remove body or base64.");
  const [method = "", path = ""] = recorded.split(" ");
  const bytes = base64 === undefined ? Buffer.from(body ?? "") : Buffer.from(base64, "base64");
  return {
    ...parseCall(name, `${method} ${path}`, []),
    method,
    path,
    body: "",
    recorded: { bytes, status },
    // The user may have edited the body.
    headers: headers.map(([key, value]) => [
      key,
      key === "content-length" ? String(bytes.length) : value,
    ]),
  };
}

export function isTimeZone(timeZone: string): boolean {
  try {
    return Boolean(new Intl.DateTimeFormat("en-US", { timeZone }));
  } catch {
    return false;
  }
}
