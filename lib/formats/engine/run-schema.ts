import * as z from "zod";
import { digestSchema } from "./digest.ts";
import { recordedSchema } from "./recorded.ts";

// The fields of a run. Their order here is their order in the canonical text.

/**
 * A repository-relative POSIX path that never escapes its directory. The pattern uses no regular expression flags,
 * because the published JSON Schema cannot carry them.
 */
export const pathSchema = z.string().regex(
  // biome-ignore lint/suspicious/noControlCharactersInRegex: the pattern rejects them
  /^(?!\/)(?!(?:[\s\S]*\/)?\.\.?(?:\/|$))(?![\s\S]*\/\/)(?:[^\\\x00-\x1f\x7f-\x9f\ud800-\udfff]|[\ud800-\udbff][\udc00-\udfff])+$/,
  "a relative path with forward slashes, without . or .. parts and control characters",
);

/** The digest of an input or output. A published manifest has only `sha256`. */
const fileDigestSchema = digestSchema.extend({
  /**
   * Identifies a key that only the content of private files gives. `sha256` is then the HMAC of the plain digest with that
   * key, so that a withheld output cannot be guessed. Such a file has no `bytes`. With a key of zeros, `sha256` is a placeholder.
   */
  key: z
    .string()
    .regex(/^[0-9a-f]{32}$/, "32 lowercase hex digits")
    .optional(),
  /** Marks an input that is part of the key of its run's outputs. */
  inKey: z.literal(true).optional(),
});

const publishSchema = z.enum(["content", "digest", "name"]);

/** An ID without a slash cannot start with a hyphen, because a command line would read it as a flag. */
export const runIdSchema = z
  .string()
  .regex(/^(?!-[^/]*$)[a-z0-9-]+(\/[a-z0-9-]+)*$/, "lower-case words joined by / and -");

/**
 * A file that a run reads. A run that has not been accepted yet may omit the digest and size; its verdict is then
 * `unknown`.
 */
export const inputSchema = z.strictObject({
  name: pathSchema,
  digest: fileDigestSchema.optional(),
  bytes: z.int().nonnegative().optional(),
  /**
   * How much of the file is published: its `content`, its name and `digest`, or only its `name`. The default is
   * `name` for a file that is kept out of the repository, such as one that git ignores, and `content` for any other.
   */
  publish: publishSchema.optional(),
  /**
   * The id of another run that produces this input. If it is set, that run's output is used instead of the file in the
   * project.
   */
  from: runIdSchema.optional(),
});

/** An environment variable of a run. */
const variableSchema = z.strictObject({
  name: z.string().regex(/^[A-Za-z_][A-Za-z0-9_]*$/, "letters, digits and underscores"),
  /** Whether to use the caller's value if it is set. A different value then counts as a changed input. */
  inherit: z.literal(true).optional(),
  /** Omitted for a secret, whose value always comes from the caller. */
  value: z.string().optional(),
  /** The digest of a withheld value that has `inOutputs`. It is never published. A secret has none. */
  digest: digestSchema.optional(),
  /**
   * Gives only a warning if a public output contains the withheld value, unless the name or the value suggests a
   * credential. Without this field, the run fails. It is never published.
   */
  inOutputs: z.literal("warn").optional(),
});

/** A file that a run writes; `name` is relative to the run's directory. */
const outputSchema = z.strictObject({
  name: pathSchema,
  digest: fileDigestSchema.optional(),
  bytes: z.int().nonnegative().optional(),
  mediaType: z.string(),
  /** The `schema` field of the document, such as `yichus.admission/1`. */
  schema: z.string().optional(),
  /**
   * How much of the file is published: its `content`, its name and `digest`, or only its `name`. Only an output whose
   * content is published is copied to `accepted/`.
   */
  publish: publishSchema.optional(),
});

const byproductSchema = z.strictObject({
  name: z.enum(["stdout", "stderr"]),
  digest: fileDigestSchema.optional(),
  publish: publishSchema.optional(),
});

const toolSchema = z.strictObject({ name: z.string().min(1), version: z.string().min(1) });

/**
 * The fields that only an observed run may have. An observed run is one whose inputs and outputs were found by tracing
 * its command.
 */
export const observedFields = {
  /** Patterns with `*`, `?` and `**`. Each matching file is an input, so a new matching file counts as a changed input. */
  globs: z.array(pathSchema).optional(),
  /** Directories that exist when the command starts, although they contain no input. */
  directories: z.array(pathSchema).optional(),
  /**
   * Paths that the command looked for and did not find. If a file appears at one of them, it counts as a changed
   * input.
   */
  absent: z.array(pathSchema).optional(),
  /** Directories of libraries, in the project or below `~/`. They are read-only and never published. */
  dependencies: z.array(pathSchema).optional(),
  /** Patterns of files and directories that the command writes, but that are not results. */
  temporary: z.array(pathSchema).optional(),
  environment: z.array(variableSchema).optional(),
  /** Regular expressions. Their matches in text outputs are replaced before the outputs are compared or stored. */
  normalize: z
    .array(z.string().refine(isValidPattern, "a regular expression that does not match empty text"))
    .optional(),
  /** The relative difference up to which two decimal numbers in an output count as equal, such as `1e-9`. */
  tolerance: z
    .string()
    .regex(/^(?:0\.\d+|[1-9](?:\.\d+)?e-0*[1-9]\d*)$/, "a number below 1, such as 0.001 or 1e-9")
    .optional(),
  /** Symbolic links that exist when the command starts. Both paths are relative to the project. */
  links: z.array(z.strictObject({ name: pathSchema, target: pathSchema })).optional(),
  /** Inputs that the command changes in place, such as a database. It gets a private copy, which is then discarded. */
  modifiedInputs: z.array(pathSchema).optional(),
};

/** The largest allowed timeout, because a JavaScript timer cannot wait longer than 24 days. */
const timeoutSecondsMax = 2_000_000;

/**
 * One run: a command, its inputs (`materials`), its expected outputs (`products`), and its stdout and stderr
 * (`byproducts`).
 */
export const runSchema = z.strictObject({
  /** For example `admission/escrow`. It names the run, its page and its directory of results. */
  id: runIdSchema,
  /** The title by language code, such as `en`. At least one is required. */
  title: z
    .record(
      z.string().regex(/^[a-z]{2,3}(-[A-Za-z0-9]+)*$/, "a language such as en"),
      z.string().min(1),
    )
    .refine((titles) => Object.keys(titles).length > 0, "a title in at least one language"),
  /** The command's working directory. `.` is the project root. */
  directory: z.union([z.literal("."), pathSchema]),
  command: z.tuple([z.string().min(1)], z.string()),
  exitCode: z.int().min(0).max(255),
  materials: z.array(inputSchema),
  products: z.array(outputSchema),
  byproducts: z.array(byproductSchema),
  /** Services that are started for the run, such as `postgres`. */
  requires: z.array(z.string().min(1)),
  /** Programs that a machine must have, each with a version prefix, such as `python3` and `3.11`. */
  tools: z.array(toolSchema).optional(),
  /** The pages that show this run, without the language prefix. */
  pages: z.array(z.string()),
  /** Present if the run can be repeated in a reader's browser. */
  browser: z.strictObject({ worker: z.string().min(1) }).optional(),
  /** The time limit in seconds. The default is 300. */
  timeout: z.int().min(1).max(timeoutSecondsMax).optional(),
  /**
   * Whether the inputs and outputs come from observing the command. Such a run executes with fixed settings, and
   * `accept` keeps its inputs and outputs up to date.
   */
  observed: z.literal(true).optional(),
  ...observedFields,
  /**
   * What happens to an output that git tracks at its place in the project. With `update`, `accept` rewrites that file,
   * and `rerun` fails if it differs. With `ignore`, it is left alone. The default is `ignore` with a warning.
   */
  trackedOutputs: z.enum(["update", "ignore"]).optional(),
  /** From releases 0.4.0 to 0.7.0. Withholds an accepted output that git ignores, once an input has become private. */
  ignoredOutputs: z.literal("withhold").optional(),
  /**
   * Limits an observed run to what it is known to read. A file that it only checks for is an input only if the result
   * needs it. The glob `**` implies it.
   */
  inputRule: z.literal("read").optional(),
  /** The inputs that the command only looks at, or finds in a listing. This run does not make them public. */
  unread: z.array(pathSchema).optional(),
  /** Keeps every output current in its place, whether or not git tracks it. `observed` implies it. */
  outputRule: z.literal("managed").optional(),
  /** Present if the run executes only when its author asks. A build checks its digests, and never reproduces it. */
  recorded: recordedSchema.optional(),
});

export type Run = z.infer<typeof runSchema>;
export type FileDigest = z.infer<typeof fileDigestSchema>;
export type RunOutput = z.infer<typeof outputSchema>;

function isValidPattern(text: string): boolean {
  try {
    return !new RegExp(text).test("");
  } catch {
    return false;
  }
}
