import { type JsonObject, parseObject, toObjectList } from "./bytes.ts";
import { addClaim, type Claims } from "./claims.ts";
import { executionSchema, manifestName, manifestSchemas } from "./names.ts";
import { type AuditReport, addProblem } from "./report.ts";

type ListedFile = { name: string; sha256: string; bytes?: number; schema?: string };

/** A run of an untrusted manifest. */
export type ManifestRun = {
  id: string;
  directory: string;
  command: string[];
  exitCode: number;
  /** The published inputs. */
  materials: ListedFile[];
  /** The names of the inputs that the publisher withheld. */
  withheld: string[];
  /** The published outputs. */
  products: ListedFile[];
  /** The names of the outputs that the publisher withheld, if there are any. */
  withheldOutputs?: string[];
  byproducts: ListedFile[];
  requires: string[];
  /** Whether outputs are normalized, or compared within a tolerance. */
  isInexact?: true;
  /** Present if the result was recorded by the publisher, and no build reproduces it. */
  recorded?: { historical: boolean; upgradable: string[] };
  /** The worker that repeats the run in a browser. */
  worker?: string;
};

/** Returns the well-formed runs of a manifest. */
export function manifestRows(bytes: Uint8Array): ManifestRun[] {
  const schema = getManifestSchema(bytes);
  return toObjectList(parseObject(bytes)?.["runs"]).flatMap((run) => parseRun(run, schema) ?? []);
}

/** Returns the version that a manifest is checked against: the first, unless it names a later one. */
export function getManifestSchema(bytes: Uint8Array): string {
  const named = parseObject(bytes)?.["schema"];
  return manifestSchemas.find((schema) => schema === named) ?? manifestSchemas[0];
}

/** Returns the well-formed runs of a manifest, and reports the malformed ones. Returns undefined if it cannot be read. */
export function readRuns(bytes: Uint8Array, report: AuditReport): ManifestRun[] | undefined {
  const manifest = parseObject(bytes);
  const schema = getManifestSchema(bytes);
  if (manifest?.["schema"] !== schema) {
    const found =
      manifest === undefined ? "is not a JSON object" : `has schema ${manifest["schema"]}`;
    const message = `${manifestName} ${found}; expected ${manifestSchemas.join(" or ")}. Nothing was checked.`;
    addProblem(report, "could not check", manifestName, message);
    return undefined;
  }
  return toObjectList(manifest["runs"]).flatMap((entry, index) => {
    const run = parseRun(entry, schema);
    if (run !== undefined) return [run];
    const message = `${manifestName} has a malformed run at /runs/${index}.`;
    addProblem(report, "could not check", manifestName, message);
    return [];
  });
}

function parseRun(run: JsonObject, schema: string): ManifestRun | undefined {
  const { id, exitCode, directory } = run;
  const [inputs, outputs, streams] = [run["materials"], run["products"], run["byproducts"]];
  if (!Array.isArray(inputs) || !Array.isArray(outputs) || !Array.isArray(streams))
    return undefined;
  // No reader can check a keyed digest, so `publish` writes none.
  if ([...inputs, ...outputs, ...streams].some((file) => "key" in Object(Object(file).digest)))
    return undefined;
  const withheld = schema === manifestSchemas[0] ? [] : inputs.filter(isWithheld);
  const withheldOutputs = schema < manifestSchemas[3] ? [] : outputs.filter(isWithheld);
  const withheldStreams = schema < manifestSchemas[4] ? [] : streams.filter(isWithheld);
  const withheldNames = [
    ...withheldOutputs.map(({ name }) => name),
    ...withheldStreams.map(({ name }) => `${name}.txt`),
  ];
  const [materials, products, byproducts] = [
    inputs.filter((input) => !withheld.includes(input)),
    outputs.filter((output) => !withheldOutputs.includes(output)),
    streams.filter((stream) => !withheldStreams.includes(stream)),
  ].map(parseFileList);
  if (typeof id !== "string" || typeof exitCode !== "number") return undefined;
  if (materials === undefined || products === undefined || byproducts === undefined) {
    return undefined;
  }
  return {
    id,
    directory: typeof directory === "string" ? directory : "",
    command: toStringList(run["command"]),
    exitCode,
    materials,
    withheld: withheld.map(({ name }) => name),
    products,
    ...(withheldNames.length > 0 && { withheldOutputs: withheldNames }),
    byproducts,
    requires: toStringList(run["requires"]),
    ...(toStringList(run["normalize"]).length > 0 || "tolerance" in run ? { isInexact: true } : {}),
    ...parseRepetition(run),
  };
}

/** A recorded run is never repeated, even if it names a worker. */
function parseRepetition({
  recorded,
  browser,
}: JsonObject): Pick<ManifestRun, "recorded" | "worker"> {
  if (recorded) {
    const { historical, upgradable } = Object(recorded);
    const names = Array.isArray(upgradable) ? upgradable.map((it) => String(Object(it).name)) : [];
    return { recorded: { historical: historical === true, upgradable: names } };
  }
  const { worker } = Object(browser);
  return typeof worker === "string" ? { worker } : {};
}

function isWithheld(file: unknown): file is { name: string } {
  const { name, publish } = Object(file);
  return typeof name === "string" && (publish === "name" || publish === "digest");
}

function toStringList(list: unknown): string[] {
  return Array.isArray(list) ? list.filter((item) => typeof item === "string") : [];
}

/** Parses a list of files with digests. Returns `undefined` when an entry has no name or no digest. */
export function parseFileList(list: unknown): ListedFile[] | undefined {
  if (!Array.isArray(list)) return undefined;
  const files = toObjectList(list).flatMap(({ name, digest, bytes, schema, mediaType }) => {
    const { sha256 } = Object(digest);
    if (typeof name !== "string" || typeof sha256 !== "string") return [];
    return [
      {
        name,
        sha256,
        ...(typeof bytes === "number" ? { bytes } : {}),
        ...(typeof schema === "string" && mediaType === "application/json" ? { schema } : {}),
      },
    ];
  });
  return files.length === list.length ? files : undefined;
}

/** Collects the manifest's claims: the inputs and outputs of each run, their schemas, and the audit program. */
export function addManifestClaims(
  runs: readonly ManifestRun[],
  manifestSchema: string,
  claims: Claims,
): void {
  const from = manifestName;
  const needSchema = (schema: string, where: string) =>
    addClaim(claims, `schemas/${schema.replace("/", "-")}.json`, { from, where, schema });
  for (const { id, materials, products, byproducts } of runs) {
    for (const { name, ...stated } of materials) {
      addClaim(claims, `sources/${name}`, { from, where: `${from}, read by ${id}`, ...stated });
    }
    const where = `${from}, written by ${id}`;
    for (const { name, ...stated } of products) {
      addClaim(claims, `artifacts/${id}/${name}`, { from, where, ...stated });
      if (stated.schema !== undefined) needSchema(stated.schema, where);
    }
    for (const { name, ...stated } of byproducts) {
      addClaim(claims, `artifacts/${id}/${name}.txt`, { from, where, ...stated });
    }
  }
  for (const schema of [manifestSchema, executionSchema]) needSchema(schema, manifestName);
  addClaim(claims, "audit.mjs", { from, where: "every published copy" });
}
