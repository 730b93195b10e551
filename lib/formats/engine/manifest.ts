import * as z from "zod";
import { encodeWith } from "../json/encode-with.ts";
import { parsePlainJson } from "../json/plain-json.ts";
import { parseWith } from "../json/schema-problems.ts";
import { digestSchema } from "./digest.ts";
import { formatManifestProblem } from "./manifest-problems.ts";
import { recordedSchema } from "./recorded.ts";

/**
 * A repository-relative POSIX path that never escapes its directory. The pattern uses no regular expression flags,
 * because the published JSON Schema cannot carry them.
 */
const pathSchema = z.string().regex(
  // biome-ignore lint/suspicious/noControlCharactersInRegex: the pattern rejects them
  /^(?!\/)(?!(?:[\s\S]*\/)?\.\.?(?:\/|$))(?![\s\S]*\/\/)(?:[^\\\x00-\x1f\x7f-\x9f\ud800-\udfff]|[\ud800-\udbff][\udc00-\udfff])+$/,
  "a relative path with forward slashes, without . or .. parts and control characters",
);

export { digestSchema };

/**
 * A file that a run reads. A run that has not been accepted yet may omit the digest and size; its verdict is then
 * `unknown`.
 */
const inputV1Schema = z.strictObject({
  name: pathSchema,
  digest: digestSchema.optional(),
  bytes: z.int().nonnegative().optional(),
});

const publishSchema = z.enum(["content", "digest", "name"]);

const inputV2Schema = inputV1Schema.extend({
  /**
   * How much of the file is published: its `content`, its name and `digest`, or only its `name`. The default is
   * `name` for a file that is kept out of the repository, such as one that git ignores, and `content` for any other.
   */
  publish: publishSchema.optional(),
});

const runIdV1Schema = z
  .string()
  .regex(/^[a-z0-9-]+(\/[a-z0-9-]+)+$/, "lower-case words joined by / and -");

/** An ID without a slash cannot start with a hyphen, because a command line would read it as a flag. */
export const runIdSchema = z
  .string()
  .regex(/^(?!-[^/]*$)[a-z0-9-]+(\/[a-z0-9-]+)*$/, "lower-case words joined by / and -");

const inputV3Schema = inputV2Schema.extend({
  /**
   * The id of another run that produces this input. If it is set, that run's output is used instead of the file in the
   * project.
   */
  from: runIdV1Schema.optional(),
});

export const inputSchema = inputV3Schema.extend({ from: runIdSchema.optional() });

/** An environment variable of a run. */
const variableV3Schema = z.strictObject({
  name: z.string().regex(/^[A-Za-z_][A-Za-z0-9_]*$/, "letters, digits and underscores"),
  /** Whether to use the caller's value if it is set. A different value then counts as a changed input. */
  inherit: z.literal(true).optional(),
  /** Omitted for a secret, whose value always comes from the caller. */
  value: z.string().optional(),
  /** The digest of a secret. It is never published. */
  digest: digestSchema.optional(),
});

const variableSchema = variableV3Schema.extend({
  /**
   * Gives only a warning if a public output contains the withheld value, unless the name or the value suggests a
   * credential. Without this field, the run fails. It is never published.
   */
  inOutputs: z.literal("warn").optional(),
});

/** A file that a run writes; `name` is relative to the run's directory. */
const outputV1Schema = z.strictObject({
  name: pathSchema,
  digest: digestSchema.optional(),
  bytes: z.int().nonnegative().optional(),
  mediaType: z.string(),
  /** The `schema` field of the document, such as `yichus.admission/1`. */
  schema: z.string().optional(),
});

const outputSchema = outputV1Schema.extend({
  /**
   * How much of the file is published: its `content`, its name and `digest`, or only its `name`. Only an output whose
   * content is published is copied to `accepted/`.
   */
  publish: publishSchema.optional(),
});

const byproductSchema = z.strictObject({
  name: z.enum(["stdout", "stderr"]),
  digest: digestSchema.optional(),
});

const toolSchema = z.strictObject({ name: z.string().min(1), version: z.string().min(1) });

/**
 * One run: a command, its inputs (`materials`), its expected outputs (`products`), and its stdout and stderr
 * (`byproducts`).
 */
const runV2Schema = z.strictObject({
  /** For example `admission/escrow`. It names the run, its page and its directory of results. */
  id: runIdV1Schema,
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
  materials: z.array(inputV2Schema),
  products: z.array(outputV1Schema),
  byproducts: z.array(byproductSchema),
  /** Services that are started for the run, such as `postgres`. */
  requires: z.array(z.string().min(1)),
  /** Programs that a machine must have, each with a version prefix, such as `python3` and `3.11`. */
  tools: z.array(toolSchema).optional(),
  /** The pages that show this run, without the language prefix. */
  pages: z.array(z.string()),
  /** Present if the run can be repeated in a reader's browser. */
  browser: z.strictObject({ worker: z.string().min(1) }).optional(),
});

/**
 * The fields that only an observed run may have. An observed run is one whose inputs and outputs were found by tracing
 * its command.
 */
const observedFields = {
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
  environment: z.array(variableV3Schema).optional(),
  /** Regular expressions. Their matches in text outputs are replaced before the outputs are compared or stored. */
  normalize: z
    .array(z.string().refine(isValidPattern, "a regular expression that does not match empty text"))
    .optional(),
  /** The relative difference up to which two decimal numbers in an output count as equal, such as `1e-9`. */
  tolerance: z
    .string()
    .regex(/^(?:0\.\d+|[1-9](?:\.\d+)?e-0*[1-9]\d*)$/, "a number below 1, such as 0.001 or 1e-9")
    .optional(),
};

/** The largest allowed timeout, because a JavaScript timer cannot wait longer than 24 days. */
const timeoutSecondsMax = 2_000_000;

const runV3Schema = runV2Schema.extend({
  materials: z.array(inputV3Schema),
  /** The time limit in seconds. The default is 300. */
  timeout: z.int().min(1).max(timeoutSecondsMax).optional(),
  /**
   * Whether the inputs and outputs come from observing the command. Such a run executes with fixed settings, and
   * `accept` keeps its inputs and outputs up to date.
   */
  observed: z.literal(true).optional(),
  ...observedFields,
});

/** The fields of an observed run that version 4 adds. */
const observedV4Fields = {
  /** Symbolic links that exist when the command starts. Both paths are relative to the project. */
  links: z.array(z.strictObject({ name: pathSchema, target: pathSchema })).optional(),
  /** Inputs that the command changes in place, such as a database. It gets a private copy, which is then discarded. */
  modifiedInputs: z.array(pathSchema).optional(),
};

/** The fields of a run that version 4 adds. */
const runV4Fields = {
  ...observedV4Fields,
  /**
   * What happens to an output that git tracks at its place in the project. With `update`, `accept` rewrites that file,
   * and `rerun` fails if it differs. With `ignore`, it is left alone. The default is `ignore` with a warning.
   */
  trackedOutputs: z.enum(["update", "ignore"]).optional(),
  /**
   * Withholds each output that git ignores and that has no `publish` setting, if the run reads anything withheld.
   * An `unread` input counts too. Without this field or `outputRule`, such an output is published with a warning.
   */
  ignoredOutputs: z.literal("withhold").optional(),
};

const runV4Schema = runV3Schema.extend({ products: z.array(outputSchema), ...runV4Fields });

const runV5Schema = runV4Schema.extend({
  environment: z.array(variableSchema).optional(),
  /**
   * Limits an observed run to what it is known to read. A file that it only checks for is an input only if the result
   * needs it, and the glob `**` matches only files that git tracks, and publishes none of them.
   */
  inputRule: z.literal("read").optional(),
  /** The inputs that the command only looks at, or finds in a listing. This run does not make them public. */
  unread: z.array(pathSchema).optional(),
  byproducts: z.array(byproductSchema.extend({ publish: publishSchema.optional() })),
  /**
   * Keeps every output current in its place, whether or not git tracks it. Also withholds standard output and error by
   * default, if the run writes files and reads anything withheld.
   */
  outputRule: z.literal("managed").optional(),
});

const runV6Schema = runV5Schema.extend({ id: runIdSchema, materials: z.array(inputSchema) });

export const runSchema = runV6Schema.extend({
  /** Present if the run executes only when its author asks. A build checks its digests, and never reproduces it. */
  recorded: recordedSchema.optional(),
});

export const manifestV1Schema = z.strictObject({
  schema: z.literal("receipts.manifest/1"),
  runs: z.array(runV2Schema.extend({ materials: z.array(inputV1Schema) })),
});

/** Version 2 adds `publish` to inputs. */
export const manifestV2Schema = z.strictObject({
  schema: z.literal("receipts.manifest/2"),
  runs: z.array(runV2Schema),
});

/** Version 3 adds observed runs and `timeout`. */
export const manifestV3Schema = z.strictObject({
  schema: z.literal("receipts.manifest/3"),
  runs: z.array(runV3Schema),
});

/** Version 4 adds `links`, `modifiedInputs`, `trackedOutputs` and `ignoredOutputs` to runs, and `publish` to outputs. */
export const manifestV4Schema = z.strictObject({
  schema: z.literal("receipts.manifest/4"),
  runs: z.array(runV4Schema),
});

/** Version 5 adds the `withheld` list, `inputRule`, `outputRule` and `unread` to runs, `publish` to streams, and `inOutputs` to variables. */
export const manifestV5Schema = z.strictObject({
  schema: z.literal("receipts.manifest/5"),
  runs: z.array(runV5Schema),
  /** Files that a former run withheld. They are withheld in any run that uses them. This list is never published. */
  withheld: z.array(pathSchema).optional(),
});

/** Version 6 allows a run ID without a slash. */
export const manifestV6Schema = manifestV5Schema.extend({
  schema: z.literal("receipts.manifest/6"),
  runs: z.array(runV6Schema),
});

/** Version 7 adds recorded runs. */
export const manifestV7Schema = manifestV5Schema.extend({
  schema: z.literal("receipts.manifest/7"),
  runs: z.array(runSchema),
});

/** A manifest of any version. */
export const manifestSchema = manifestV7Schema.extend({
  schema: z.enum([
    "receipts.manifest/1",
    "receipts.manifest/2",
    "receipts.manifest/3",
    "receipts.manifest/4",
    "receipts.manifest/5",
    "receipts.manifest/6",
    "receipts.manifest/7",
  ]),
});

export type Run = z.infer<typeof runSchema>;
export type RunOutput = z.infer<typeof outputSchema>;
export type Manifest = z.infer<typeof manifestSchema>;

/**
 * The verdicts on a run. `good`: identical to the accepted result. `bad`: it ran and differs. `fail`: it did not
 * finish as declared. `unknown`: nothing was accepted yet. `unavailable`: this machine lacks a requirement. `edited`:
 * an author has changed its sources since they were accepted, so there is nothing to compare with.
 * `recorded`: a recorded run was not executed, and its inputs and accepted outputs passed the check of their digests.
 */
export const verdicts = [
  "good",
  "bad",
  "fail",
  "unknown",
  "unavailable",
  "edited",
  "recorded",
] as const;

export type Verdict = (typeof verdicts)[number];

/** Returns the title of a run in the given language. Falls back to the run's first title. */
export function getRunTitle({ title }: Pick<Run, "title">, language = "en"): string {
  return title[language] ?? Object.values(title)[0] ?? "";
}

/** Returns the oldest version that can express the runs, so that older releases can read as much as possible. */
export function getManifestVersion({
  runs,
  withheld,
}: Omit<Manifest, "schema">): Manifest["schema"] {
  if (runs.some(({ recorded }) => recorded)) return "receipts.manifest/7";
  if (findIdWithoutSlash(runs) !== undefined) return "receipts.manifest/6";
  if (withheld !== undefined) return "receipts.manifest/5";
  return findNewestField(runs)?.schema ?? "receipts.manifest/1";
}

/** Returns whether a run's outputs can match the accepted ones without being identical to them. */
export function isInexact({ normalize = [], tolerance, products }: Run): boolean {
  const hasPicture = products.some(({ mediaType }) => mediaType === "image/png");
  return normalize.length > 0 || tolerance !== undefined || hasPicture;
}

/** Returns whether a run's standard error is discarded, because it is not a result. */
export function discardsStderr({ observed, byproducts }: Run): boolean {
  return observed === true && !byproducts.some(({ name }) => name === "stderr");
}

/** Returns whether the `publish` setting of an input or output keeps its content private. */
export function isWithheld({ publish }: Pick<RunOutput, "publish">): boolean {
  return publish === "name" || publish === "digest";
}

export function encodeManifest(manifest: Manifest): string {
  return encodeWith(manifestSchema, { ...manifest, schema: getManifestVersion(manifest) });
}

/**
 * Parses a manifest. Throws a `SchemaMismatch` that names the run and the field, a SyntaxError that names the line, or
 * an error on a duplicate id or a field of a later version.
 */
export function decodeManifest(text: string): Manifest {
  const json = parsePlainJson(text);
  const manifest = parseWith(manifestSchema, json, (issue) => formatManifestProblem(json, issue));
  const shortId = findIdWithoutSlash(manifest.runs);
  if (shortId !== undefined && manifest.schema < "receipts.manifest/6") {
    throw new Error(
      `/schema: ${manifest.schema} needs a slash in the run ID "${shortId}". Change the schema to receipts.manifest/6.`,
    );
  }
  const newest = findNewestField(manifest.runs);
  if (newest !== undefined && manifest.schema < newest.schema) {
    throw new Error(
      `/schema: ${manifest.schema} has no "${newest.field}" field, which run "${newest.id}" uses. Change the schema to ${newest.schema}.`,
    );
  }
  if (manifest.withheld !== undefined && manifest.schema < "receipts.manifest/5") {
    throw new Error(
      `/schema: ${manifest.schema} has no "withheld" field. Change the schema to receipts.manifest/5.`,
    );
  }
  for (const [index, run] of manifest.runs.entries()) checkFields(run, index);
  const ids = new Set<string>();
  for (const { id } of manifest.runs) {
    if (ids.has(id)) throw new Error(`duplicate run ID ${id}`);
    ids.add(id);
  }
  return manifest;
}

/** Throws if a run has a field that its kind does not allow. */
function checkFields(run: Run, index: number): void {
  const location = `run "${run.id}": /runs/${index}`;
  if (run.recorded && run.browser)
    throw new Error(
      `${location}: a recorded run is never repeated in a browser. Remove "browser".`,
    );
  const field = run.observed ? undefined : findObservedField(run);
  if (field !== undefined)
    throw new Error(`${location}: only an observed run has "${field}". Add "observed": true.`);
}

/**
 * Returns the newest schema version that the runs require, with a run and a field that require it. Returns undefined if
 * version 1 is sufficient.
 */
function findNewestField(runs: readonly Run[]) {
  const recorded = runs.find((run) => run.recorded);
  if (recorded)
    return { id: recorded.id, field: "recorded", schema: "receipts.manifest/7" } as const;
  for (const run of runs) {
    const field = findV5Field(run);
    if (field !== undefined) return { id: run.id, field, schema: "receipts.manifest/5" } as const;
  }
  for (const run of runs) {
    const field = findV4Field(run);
    if (field !== undefined) return { id: run.id, field, schema: "receipts.manifest/4" } as const;
  }
  for (const run of runs) {
    const field = (["observed", "timeout"] as const).find((name) => run[name] !== undefined);
    if (field !== undefined) return { id: run.id, field, schema: "receipts.manifest/3" } as const;
  }
  const publishingRun = runs.find(({ materials }) =>
    materials.some(({ publish }) => publish !== undefined),
  );
  return (
    publishingRun &&
    ({ id: publishingRun.id, field: "publish", schema: "receipts.manifest/2" } as const)
  );
}

function findIdWithoutSlash(runs: readonly Run[]): string | undefined {
  return runs
    .flatMap(({ id, materials }) => [id, ...materials.flatMap(({ from }) => from ?? [])])
    .find((id) => !id.includes("/"));
}

function findV5Field(run: Run): string | undefined {
  if (run.environment?.some(({ inOutputs }) => inOutputs)) return "environment[].inOutputs";
  if (run.byproducts.some(({ publish }) => publish)) return "byproducts[].publish";
  return (["inputRule", "outputRule", "unread"] as const).find((name) => run[name] !== undefined);
}

function findV4Field(run: Run): string | undefined {
  if (run.products.some(({ publish }) => publish !== undefined)) return "products[].publish";
  return Object.keys(runV4Fields).find((name) => Reflect.get(run, name) !== undefined);
}

function findObservedField(run: Run): string | undefined {
  if (run.materials.some(({ from }) => from !== undefined)) return "from";
  if (run.inputRule !== undefined) return "inputRule";
  return Object.keys({ ...observedFields, ...observedV4Fields }).find((name) => name in run);
}

function isValidPattern(text: string): boolean {
  try {
    return !new RegExp(text).test("");
  } catch {
    return false;
  }
}
