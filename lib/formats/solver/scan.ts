import * as z from "zod/mini";
import { encodeWith } from "../json/encode-with.ts";
import { joinScalarLists } from "./race.ts";

const countSchema = z.int().check(z.nonnegative());

const requestSchema = z.strictObject({
  /** The position in the recording, from 1. */
  number: countSchema,
  /** The method and the path, without the query, and with `:id` for each segment that identifies a row. A GraphQL or JSON-RPC operation follows in parentheses. */
  route: z.string(),
});

const racedRequestSchema = z.extend(requestSchema, {
  /** A short digest of the words that `:id` replaced. Present if requests on this route with other words sent other statements. */
  variant: z.optional(z.string()),
});

const scannedRaceSchema = z.strictObject({
  /** The two calls. They are equal if a request was raced against a copy of itself. */
  requests: z.readonly(z.tuple([racedRequestSchema, racedRequestSchema])),
  /** Present if the routes share a table, and the second request was given the ids of the first. */
  pairedByTable: z.optional(z.literal(true)),
  /** Present if the pair was chosen only because pairs precede the repeats of a route. Up to 0.7.0, no such race ran. */
  extra: z.optional(z.literal(true)),
  verdict: z.enum(["broken", "differs", "bounded", "good", "undecided"]),
  /** The worst failure: wrong data or a failed rule, a server error, or another status. */
  failure: z.nullable(z.enum(["data", "error", "response"])),
  /** Whether that status accepts both of two requests that exclude each other. Absent from a scan of 0.5.0. */
  acceptedTwice: z.optional(z.boolean()),
  /** The tables that were not compared. */
  ignoredTables: z.array(z.string()),
  /** The user's rules that an interleaving breaks. */
  brokenRules: z.array(z.string()),
  /** The SQLSTATEs of the database errors that end a call in some interleaving. */
  errors: z.array(z.string()),
  /** Why the race is undecided. */
  reason: z.nullable(z.string()),
  runs: countSchema,
  notes: z.array(z.string()),
});

/** The result of `yichus race --scan`. It has no headers, bodies or rows, which may hold tokens and random values. */
export const scanSchema = z.strictObject({
  schema: z.literal("yichus.scan/1"),
  /** Present if a signal ended the scan, so that races are missing and the counts do not add up. */
  interrupted: z.optional(z.literal(true)),
  races: z.array(scannedRaceSchema),
  /** The requests that may have written, but could not be raced. */
  leftOut: z.array(
    z.strictObject({
      ...requestSchema.shape,
      reason: z.string(),
      /** False if it only read, like an event stream. Absent from the results of 0.5.0. */
      mayHaveWritten: z.optional(z.boolean()),
    }),
  ),
  /** Numbers of requests. `recorded` is the sum of `raced`, `repeated`, `readOnly` and the length of `leftOut`. */
  counts: z.strictObject({
    recorded: countSchema,
    raced: countSchema,
    repeated: countSchema,
    readOnly: countSchema,
    /** The pairs that were not raced, because the later request does not work before the earlier one. */
    skippedPairs: countSchema,
    /** The pairs of different routes that have a decided race. Absent from a scan of 0.6.0 or earlier. */
    routePairs: z.optional(countSchema),
    /** The pairs of routes that share a table and have no race. Absent from a scan of 0.6.0 or earlier. */
    unracedRoutePairs: z.optional(countSchema),
  }),
  /** Whether the scan command exited with an error, so that requests may be missing. */
  commandFailed: z.boolean(),
  /** Whether the application wrote while no recorded request was running, so that those writes were not raced. */
  wroteBetweenRequests: z.boolean(),
  notes: z.array(z.string()),
});

export type Scan = z.infer<typeof scanSchema>;
export type ScanEntry = z.infer<typeof scannedRaceSchema>;

/** Encodes a scan as canonical JSON, except that each list of scalars is put on one line. */
export function encodeScan(scan: Scan): string {
  return joinScalarLists(encodeWith(scanSchema, scan));
}
