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

export const materialSchema = firstMaterialSchema.extend({
  /**
   * How much of the file is published: its `content`, its name and `digest`, or only its `name`. The default is
   * `name` for a file that git ignores, and `content` for any other.
   */
  publish: z.enum(["content", "digest", "name"]).optional(),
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
export const runSchema = z.strictObject({
  /** Such as `admission/escrow`: a page, a folder of results and a name at once. */
  id: z.string().regex(/^[a-z0-9-]+(\/[a-z0-9-]+)+$/, "lower-case words joined by / and -"),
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
  materials: z.array(materialSchema),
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

export const firstManifestSchema = z.strictObject({
  schema: z.literal("receipts.manifest/1"),
  runs: z.array(runSchema.extend({ materials: z.array(firstMaterialSchema) })),
});

/** Version 2 adds `publish` to inputs. */
export const secondManifestSchema = z.strictObject({
  schema: z.literal("receipts.manifest/2"),
  runs: z.array(runSchema),
});

/** A manifest of either version. */
export const manifestSchema = secondManifestSchema.extend({
  schema: z.enum(["receipts.manifest/1", "receipts.manifest/2"]),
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
  const usesNewField = runs.some(({ materials }) =>
    materials.some(({ publish }) => publish !== undefined),
  );
  return usesNewField ? "receipts.manifest/2" : "receipts.manifest/1";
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
  if (manifest.schema === "receipts.manifest/1" && manifestVersion(manifest) !== manifest.schema) {
    throw new Error(
      `/schema: ${manifest.schema} has no "publish" field. Change the schema to receipts.manifest/2.`,
    );
  }
  const ids = new Set<string>();
  for (const { id } of manifest.runs) {
    if (ids.has(id)) throw new Error(`duplicate run ID ${id}`);
    ids.add(id);
  }
  return manifest;
}
