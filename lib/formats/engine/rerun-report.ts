import { z } from "zod";
import { encodeWith } from "../json/encode-with.ts";
import { verdicts } from "./manifest.ts";

/** One difference from the accepted result, with its location. */
export const findingSchema = z.strictObject({
  /**
   * The part of the run that differs. `material` is an input, `product` is an output, and `byproduct` is stdout or
   * stderr.
   */
  part: z.enum(["material", "product", "byproduct", "exit", "process", "requires"]),
  /** The name of the affected file or stream. */
  name: z.string(),
  message: z.string(),
  /** For a JSON document: the first differing pointers, in document order, with both values. */
  differences: z.array(
    z.strictObject({
      pointer: z.string(),
      before: z.string().optional(),
      after: z.string().optional(),
    }),
  ),
  /** The total number of differences. */
  differing: z.int().nonnegative(),
  /** The accepted and actual digests, where both exist. */
  accepted: z.string().optional(),
  actual: z.string().optional(),
  /** The file and line in the repository where the accepted value is recorded. */
  source: z.strictObject({ path: z.string(), line: z.int().positive() }).optional(),
});

/** The result of one pass over the manifest. It has no timestamps, so it can be stored with the artifacts. */
export const rerunReportSchema = z.strictObject({
  schema: z.literal("receipts.rerun/1"),
  runs: z.array(
    z.strictObject({
      id: z.string(),
      // The outcome of the comparison with the accepted result. `good` means identical, and `bad` means different.
      verdict: z.enum(verdicts),
      findings: z.array(findingSchema),
    }),
  ),
});

export type RerunFinding = z.infer<typeof findingSchema>;
export type RerunReport = z.infer<typeof rerunReportSchema>;

export function encodeRerunReport(report: RerunReport): string {
  return encodeWith(rerunReportSchema, report);
}
