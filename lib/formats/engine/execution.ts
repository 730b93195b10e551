import * as z from "zod";
import { encodeWith } from "../json/encode-with.ts";
import { knownPart } from "../json/known-part.ts";
import { digest } from "./manifest.ts";

const instant = z.string().regex(/^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z$/);
const count = z.int().nonnegative();

/**
 * How one build went: the only published file with clocks in it. It is not in `SHA256SUMS`, because
 * two builds of the same sources have two of these.
 */
export const executionSchema = z.strictObject({
  schema: z.literal("receipts.execution/1"),
  /** Marks the document as not reproducible. */
  volatile: z.literal(true),
  /** The manifest that this build executed. */
  manifest: digest,
  /** `clean` is false when the checkout had changes beside the commit. */
  commit: z.strictObject({ sha: z.string(), clean: z.boolean() }).nullable(),
  startedOn: instant,
  finishedOn: instant,
  runner: z.strictObject({
    system: z.string(),
    release: z.string(),
    architecture: z.string(),
    processor: z.string(),
    processors: count,
    memoryBytes: count,
    /** The image of a hosted machine, and the page that shows its log. */
    image: z.string().nullable(),
    log: z.string().nullable(),
  }),
  tools: z.array(z.strictObject({ name: z.string(), version: z.string() })),
  /** In the manifest's order. */
  runs: z.array(
    z.strictObject({
      id: z.string(),
      exitCode: z.int(),
      startedOn: instant,
      durationMs: count,
      /** `null` when the process ended without reporting it. */
      peakMemoryBytes: count.nullable(),
    }),
  ),
  /** Runs whose requirements this machine lacks. Their accepted results are published. */
  notRun: z.array(z.strictObject({ id: z.string(), reason: z.string() })),
  /** What was published outside of `SHA256SUMS`, that list included: pages, their scripts and styles. */
  files: z.array(
    z.strictObject({
      name: z.string(),
      digest,
      bytes: count,
      /**
       * For a file that no current page loads: when the last build that made it ended. The file is kept
       * for readers who still have an old page open.
       */
      keptFrom: instant.optional(),
    }),
  ),
});

export type ExecutionReport = z.infer<typeof executionSchema>;

export function encodeExecution(report: ExecutionReport): string {
  return encodeWith(executionSchema, report);
}

/**
 * Reads the text of a report, without what a newer commit has added to it. Throws an error that names the
 * field.
 */
export function decodeExecution(text: string): ExecutionReport {
  return knownPart(executionSchema, JSON.parse(text));
}
