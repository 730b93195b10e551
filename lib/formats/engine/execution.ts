import * as z from "zod";
import { encodeWith } from "../json/encode-with.ts";
import { parseKnownFields } from "../json/parse-known-fields.ts";
import { digestSchema } from "./digest.ts";
import { sandboxSchema, softwareSchema } from "./sandboxes.ts";

const instant = z.string().regex(/^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z$/);
const count = z.int().nonnegative();

/** Everything besides the commit that a rebuild needs to produce the same bytes. `null` means unknown or not set. */
const settingsSchema = z.strictObject({
  /** The URL of the source repository. */
  repository: z.string().nullable(),
  /** The branch that a workflow built, which links to a page's source may name. */
  branch: z.string().nullable(),
  /** The origin in absolute links, such as `https://example.org`. */
  address: z.string().nullable(),
  /** The path that the site is served under, such as `/` or `/blog/`. */
  basePath: z.string().nullable(),
  /** The version of Node, such as `24.1.0`. */
  node: z.string(),
});

export type BuildSettings = z.infer<typeof settingsSchema>;

/**
 * The record of one build, and the only published file with timestamps. It is not in `SHA256SUMS`, because it differs
 * between two builds of the same sources.
 */
export const executionSchema = z.strictObject({
  schema: z.literal("receipts.execution/1"),
  /** Marks the document as not reproducible. */
  volatile: z.literal(true),
  /** The manifest that this build executed. */
  manifest: digestSchema,
  /** `clean` is false if the checkout had uncommitted changes. */
  commit: z.strictObject({ sha: z.string(), clean: z.boolean() }).nullable(),
  /** Reports from before 0.7.0 lack it. */
  settings: settingsSchema.optional(),
  startedOn: instant,
  finishedOn: instant,
  runner: z.strictObject({
    system: z.string(),
    release: z.string(),
    architecture: z.string(),
    processor: z.string(),
    processors: count,
    memoryBytes: count,
    /** The image of a hosted runner, and the URL of its log. */
    image: z.string().nullable(),
    log: z.string().nullable(),
  }),
  tools: z.array(z.strictObject({ name: z.string(), version: z.string() })),
  /** The executed runs, in manifest order. */
  runs: z.array(
    z.strictObject({
      id: z.string(),
      exitCode: z.int(),
      startedOn: instant,
      durationMs: count,
      /** The peak memory use, or `null` if the process ended without reporting it. */
      peakMemoryBytes: count.nullable(),
      sandbox: sandboxSchema.optional(),
      /** The programs and libraries that the run used, if it was traced. */
      software: softwareSchema.optional(),
    }),
  ),
  /**
   * The runs that were skipped because this machine lacks one of their requirements, and the recorded runs. Their
   * previously accepted results are published instead.
   */
  notRun: z.array(z.strictObject({ id: z.string(), reason: z.string() })),
  /** The total size of the files that `SHA256SUMS` covers. Older reports lack it. */
  checksummedBytes: count.optional(),
  /** The published files that `SHA256SUMS` does not cover: pages, their scripts and styles, and that list itself. */
  files: z.array(
    z.strictObject({
      name: z.string(),
      digest: digestSchema,
      bytes: count,
      /**
       * For a file that no current page loads: the end time of the last build that produced it. The file is kept for
       * readers who still have an old page open.
       */
      keptFrom: instant.optional(),
    }),
  ),
  /** If this copy is the directory `path` of a larger site: the site's other files, by their path from its top. */
  site: z
    .strictObject({
      path: z.string(),
      files: z.array(z.strictObject({ name: z.string(), digest: digestSchema, bytes: count })),
    })
    .optional(),
  /** The files that the site's `.assetsignore` keeps off the host. A path from the top of a larger site starts with a slash. */
  unserved: z.array(z.string()).optional(),
  /** The project's own files that describe one build. An audit reads this list only in the reviewer's rebuild. */
  records: z.array(z.string()).optional(),
  /** Whether the Markdown markers in the pages were compared with the outputs. An audit then compares them too. */
  checkedMarkers: z.boolean().optional(),
});

export type ExecutionReport = z.infer<typeof executionSchema>;

export function encodeExecution(report: ExecutionReport): string {
  return encodeWith(executionSchema, report);
}

/** Parses a report, ignoring fields that a newer commit has added. Throws an error that names the invalid field. */
export function decodeExecution(text: string): ExecutionReport {
  return parseKnownFields(executionSchema, JSON.parse(text));
}
