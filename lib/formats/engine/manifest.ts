import * as z from "zod";
import { encodeWith } from "../json/encode-with.ts";
import { parsePlainJson } from "../json/plain-json.ts";
import { parseWith } from "../json/schema-problems.ts";

/**
 * Repository-relative, POSIX, never leaving its folder. A published schema carries a pattern without its
 * flags, so this one means the same with none.
 */
const path = z.string().regex(
  // biome-ignore lint/suspicious/noControlCharactersInRegex: they are what it refuses
  /^(?!\/)(?!(?:[\s\S]*\/)?\.\.?(?:\/|$))(?![\s\S]*\/\/)(?:[^\\\x00-\x1f\x7f-\x9f\ud800-\udfff]|[\ud800-\udbff][\udc00-\udfff])+$/,
  "a relative path with forward slashes, without . or .. parts and control characters",
);

export const digest = z.strictObject({
  sha256: z.string().regex(/^[0-9a-f]{64}$/, "64 lowercase hex digits"),
});

/**
 * A file that a run reads. A row that nobody has accepted yet may leave digest and size out; its
 * verdict is then `unknown`.
 */
const firstMaterialSchema = z.strictObject({
  name: path,
  digest: digest.optional(),
  bytes: z.int().nonnegative().optional(),
});

const secondMaterialSchema = firstMaterialSchema.extend({
  /**
   * How much of the file is published: its `content`, its name and `digest`, or only its `name`. The default is
   * `name` for a file that git ignores, and `content` for any other.
   */
  publish: z.enum(["content", "digest", "name"]).optional(),
});

const runId = z.string().regex(/^[a-z0-9-]+(\/[a-z0-9-]+)+$/, "lower-case words joined by / and -");

export const materialSchema = secondMaterialSchema.extend({
  /** The run whose output this input is. The file in the project is then not read. */
  from: runId.optional(),
});

/** An environment variable of a run. */
const variableSchema = z.strictObject({
  name: z.string().regex(/^[A-Za-z_][A-Za-z0-9_]*$/, "letters, digits and underscores"),
  /** Whether the caller's value is used when there is one. Another value is then a changed input. */
  inherit: z.literal(true).optional(),
  /** Left out for a secret, which is always the caller's. */
  value: z.string().optional(),
  /** The digest of a secret. It is never published. */
  digest: digest.optional(),
});

/** A file that a run writes; `name` is relative to the run's directory. */
export const productSchema = z.strictObject({
  name: path,
  digest: digest.optional(),
  bytes: z.int().nonnegative().optional(),
  mediaType: z.string(),
  /** The `schema` field of the document, such as `yichus.admission/1`. */
  schema: z.string().optional(),
});

export const byproductSchema = z.strictObject({
  name: z.enum(["stdout", "stderr"]),
  digest: digest.optional(),
});

export const toolSchema = z.strictObject({ name: z.string().min(1), version: z.string().min(1) });

/** One process: its inputs, its command and its expected outputs. */
const secondRunSchema = z.strictObject({
  /** Such as `admission/escrow`: a page, a folder of results and a name at once. */
  id: runId,
  /** By language, such as `en`: at least one. */
  title: z
    .record(
      z.string().regex(/^[a-z]{2,3}(-[A-Za-z0-9]+)*$/, "a language such as en"),
      z.string().min(1),
    )
    .refine((titles) => Object.keys(titles).length > 0, "a title in at least one language"),
  /** Where the command is meant to be typed; `.` is the top folder. */
  directory: z.union([z.literal("."), path]),
  command: z.tuple([z.string().min(1)], z.string()),
  exitCode: z.int().min(0).max(255),
  materials: z.array(secondMaterialSchema),
  products: z.array(productSchema),
  byproducts: z.array(byproductSchema),
  /** Services that are started for the run, such as `postgres`. */
  requires: z.array(z.string().min(1)),
  /** Programs that a machine must have, each with how its version begins, such as `python3` and `3.11`. */
  tools: z.array(toolSchema).optional(),
  /** Pages that show this run, without language. */
  pages: z.array(z.string()),
  /** Present when a reader's browser can run it again. */
  browser: z.strictObject({ worker: z.string().min(1) }).optional(),
});

/** The fields that only an observed run may have. */
const observedFields = {
  /** Patterns with `*`, `?` and `**`. Each matching file is an input, so a new one is a change. */
  globs: z.array(path).optional(),
  /** Directories that exist when the command starts, although they contain no input. */
  directories: z.array(path).optional(),
  /** Paths that the command looked for and did not find. A file at one of them is a change. */
  absent: z.array(path).optional(),
  /** Directories of libraries, in the project or below `~/`. They are read-only and never published. */
  dependencies: z.array(path).optional(),
  /** Patterns of files and directories that the command writes, but that are not results. */
  temporary: z.array(path).optional(),
  environment: z.array(variableSchema).optional(),
  /** Regular expressions. Their matches in text outputs are replaced before the outputs are compared or stored. */
  normalize: z
    .array(z.string().refine(isPattern, "a regular expression that does not match empty text"))
    .optional(),
  /** The relative difference up to which two decimal numbers in an output count as equal, such as `1e-9`. */
  tolerance: z
    .string()
    .regex(/^(?:0\.\d+|[1-9](?:\.\d+)?e-0*[1-9]\d*)$/, "a number below 1, such as 0.001 or 1e-9")
    .optional(),
};

/** A timer cannot wait longer than 24 days. */
const timeoutMax = 2_000_000;

export const runSchema = secondRunSchema.extend({
  materials: z.array(materialSchema),
  /** The time limit in seconds. The default is 300. */
  timeout: z.int().min(1).max(timeoutMax).optional(),
  /**
   * Whether the inputs and outputs come from observing the command. Such a run executes with fixed settings, and
   * `accept` keeps its inputs and outputs up to date.
   */
  observed: z.literal(true).optional(),
  ...observedFields,
});

export const firstManifestSchema = z.strictObject({
  schema: z.literal("receipts.manifest/1"),
  runs: z.array(secondRunSchema.extend({ materials: z.array(firstMaterialSchema) })),
});

/** Version 2 adds `publish` to inputs. */
export const secondManifestSchema = z.strictObject({
  schema: z.literal("receipts.manifest/2"),
  runs: z.array(secondRunSchema),
});

/** Version 3 adds observed runs and `timeout`. */
export const thirdManifestSchema = z.strictObject({
  schema: z.literal("receipts.manifest/3"),
  runs: z.array(runSchema),
});

/** A manifest of any version. */
export const manifestSchema = thirdManifestSchema.extend({
  schema: z.enum(["receipts.manifest/1", "receipts.manifest/2", "receipts.manifest/3"]),
});

export type Run = z.infer<typeof runSchema>;
export type Product = z.infer<typeof productSchema>;
export type Manifest = z.infer<typeof manifestSchema>;

/**
 * The verdicts on a run: `good` equal to what was accepted; `bad` it ran and differs; `fail` it did
 * not finish as declared; `unknown` nothing was accepted yet; `unavailable` this machine lacks what
 * it requires; `edited` its sources are not those that were accepted, as an author changes them, so
 * that there is nothing to compare with.
 */
export const verdicts = ["good", "bad", "fail", "unknown", "unavailable", "edited"] as const;

export type Verdict = (typeof verdicts)[number];

/** Returns the title of a run in a language, or in the first that it has. */
export function titleOf({ title }: Pick<Run, "title">, language = "en"): string {
  return title[language] ?? Object.values(title)[0] ?? "";
}

/** Returns the oldest version that can express the runs, so that older releases can read as much as possible. */
export function manifestVersion({ runs }: Pick<Manifest, "runs">): Manifest["schema"] {
  return newestField(runs)?.schema ?? "receipts.manifest/1";
}

/** Returns whether a run's outputs can match the accepted ones without being identical to them. */
export function isInexact({ normalize = [], tolerance }: Run): boolean {
  return normalize.length > 0 || tolerance !== undefined;
}

/** Returns whether a run's standard error is discarded, because it is not a result. */
export function discardsStderr({ observed, byproducts }: Run): boolean {
  return observed === true && !byproducts.some(({ name }) => name === "stderr");
}

export function encodeManifest(manifest: Manifest): string {
  return encodeWith(manifestSchema, { ...manifest, schema: manifestVersion(manifest) });
}

/**
 * Reads a manifest's text. Throws a `SchemaMismatch` that names the field, a SyntaxError that names the line, or
 * an error on a repeated id or a field of a later version.
 */
export function decodeManifest(text: string): Manifest {
  const manifest = parseWith(manifestSchema, parsePlainJson(text));
  const newest = newestField(manifest.runs);
  if (newest !== undefined && manifest.schema < newest.schema) {
    throw new Error(
      `/schema: ${manifest.schema} has no "${newest.field}" field. Change the schema to ${newest.schema}.`,
    );
  }
  for (const [index, run] of manifest.runs.entries()) {
    const field = run.observed ? undefined : observedField(run);
    if (field === undefined) continue;
    throw new Error(`/runs/${index}: only an observed run has "${field}". Add "observed": true.`);
  }
  const ids = new Set<string>();
  for (const { id } of manifest.runs) {
    if (ids.has(id)) throw new Error(`duplicate run ID ${id}`);
    ids.add(id);
  }
  return manifest;
}

/** Returns a field in use that only the newest of the needed versions has. */
function newestField(runs: readonly Run[]) {
  for (const run of runs) {
    const field = (["observed", "timeout"] as const).find((name) => run[name] !== undefined);
    if (field !== undefined) return { field, schema: "receipts.manifest/3" } as const;
  }
  const usesPublish = runs.some(({ materials }) =>
    materials.some(({ publish }) => publish !== undefined),
  );
  return usesPublish ? ({ field: "publish", schema: "receipts.manifest/2" } as const) : undefined;
}

function observedField(run: Run): string | undefined {
  if (run.materials.some(({ from }) => from !== undefined)) return "from";
  return Object.keys(observedFields).find((name) => name in run);
}

function isPattern(text: string): boolean {
  try {
    return !new RegExp(text).test("");
  } catch {
    return false;
  }
}
