import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { describe, expect, test } from "vitest";
import * as z from "zod";
import { documentSchemas } from "./documents.ts";
import { decodeManifest } from "./engine/manifest.ts";
import { getSchemaPath, renderJsonSchemas } from "./json/published-schema.ts";

const root = path.resolve(import.meta.dirname, "../..");
const manifest = decodeManifest(readFileSync(path.join(root, "deploy-manifest.json"), "utf8"));
const schemaTexts = renderJsonSchemas(documentSchemas);

/** Validators built from the published JSON Schemas alone, independently of the Zod schemas that they came from. */
const validators = new Map(
  [...documentSchemas.keys()].map((name) => {
    const published = JSON.parse(schemaTexts.get(getSchemaPath(name)) ?? "null");
    return [name, z.fromJSONSchema(published)] as const;
  }),
);

function isValid(name: string, document: unknown): boolean {
  return validators.get(name)?.safeParse(document).success === true;
}

const acceptedDocuments = manifest.runs.flatMap(({ id, products }) =>
  products.flatMap(({ name, schema }) => {
    if (schema === undefined) return [];
    const text = readFileSync(path.join(root, "accepted", id, name), "utf8");
    return [{ where: `${id}/${name}`, schema, document: JSON.parse(text) }];
  }),
);

describe("published schemas", () => {
  test("cover every document that a run writes, and the manifest", () => {
    for (const name of [...acceptedDocuments.map(({ schema }) => schema), manifest.schema]) {
      expect([...documentSchemas.keys()]).toContain(name);
    }
  });

  test("cover every schema name that a format declares", () => {
    const formats = readdirSync(import.meta.dirname, { recursive: true, encoding: "utf8" }).filter(
      (name) => name.endsWith(".ts"),
    );
    const schemaNames = formats.flatMap((name) => {
      const text = readFileSync(path.join(import.meta.dirname, name), "utf8");
      return [...text.matchAll(/schema: z\.literal\("([^"]+)"\)/g)].map(([, literal]) => literal);
    });
    expect(schemaNames.length).toBeGreaterThan(10);
    expect([...documentSchemas.keys()].sort()).toEqual([...schemaNames, manifest.schema].sort());
  });

  test.for([...documentSchemas.keys()])(
    "%s contains its own name as its title and `schema` constant",
    (name) => {
      const published = JSON.parse(schemaTexts.get(getSchemaPath(name)) ?? "null");
      expect(published.title).toBe(name);
      expect(published.properties.schema.const).toBe(name);
      expect(published.required).toContain("schema");
    },
  );

  test.for(acceptedDocuments)("$where is valid under $schema", ({ schema, document }) => {
    expect(isValid(schema, document)).toBe(true);
  });

  test.for(acceptedDocuments)(
    "$where is rejected with a missing, mistyped or extra field",
    ({ schema, document }) => {
      for (const variant of generateInvalidVariants(document))
        expect(isValid(schema, variant)).toBe(false);
    },
  );

  test("accept the manifest, and reject a truncated digest or a run without a command", () => {
    expect(isValid(manifest.schema, manifest)).toBe(true);
    const [run] = manifest.runs;
    const runWithTruncatedDigest = {
      ...run,
      products: [{ ...run?.products[0], digest: { sha256: "0" } }],
    };
    const { command: _, ...withoutCommand } = run ?? {};
    for (const runs of [[runWithTruncatedDigest], [withoutCommand], [run, 1], {}]) {
      expect(isValid(manifest.schema, { ...manifest, runs })).toBe(false);
    }
  });
});

/** Yields invalid variants of a document: each field omitted or mistyped in turn, an extra field, and another version. */
function* generateInvalidVariants(document: Record<string, unknown>): Generator<unknown> {
  for (const field of Object.keys(document)) {
    const { [field]: _, ...withoutField } = document;
    const mistyped = typeof document[field] === "boolean" ? "true" : true;
    if (field !== "schema") yield { ...document, [field]: mistyped };
    // An admission has `state` only if it was given `--state`.
    const isOptional = field === "state" && "admitted" in document;
    if (!isOptional) yield withoutField;
  }
  yield { ...document, one: "more" };
  yield { ...document, schema: `${String(document["schema"])}9` };
  yield [document];
}
