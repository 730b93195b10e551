import type { Run } from "@receipts/formats/engine/manifest.ts";
import * as z from "zod/v4/core";
import { failBuild } from "./fail-build.ts";
import { memoize } from "./memoize.ts";
import { loadRepositoryFile } from "./repository.ts";
import { getOutputSchema } from "./runs.ts";

const parseJson = memoize<unknown>(JSON.parse);

/** Returns the text of one file of a run: an output, `stdout.txt` or `stderr.txt`. */
export function readArtifactText(run: Run, name: string, location?: string): string {
  return loadArtifact(run, name, location).text;
}

/** Returns the bytes of one file of a run. */
export function readArtifactBytes(run: Run, name: string, location?: string): Buffer {
  return loadArtifact(run, name, location).bytes;
}

/** Parses the run's output that has this schema. Fails the build unless there is exactly one and it is valid. */
export function loadDocument<Schema extends z.$ZodType>(
  run: Run,
  { name, schema }: { readonly name: string; readonly schema: Schema },
  location?: string,
): z.output<Schema> {
  const [product, ...others] = run.products.filter((it) => getOutputSchema(run, it) === name);
  if (product === undefined || others.length > 0) {
    return failBuild(
      location,
      `the run "${run.id}" must have exactly one product of schema ${name}`,
    );
  }
  const result = z.safeParse(schema, parseJson(readArtifactText(run, product.name, location)));
  if (result.success) return result.data;
  const [issue] = result.error.issues;
  const pointer = issue?.path.map((step) => `/${String(step)}`).join("") ?? "";
  return failBuild(
    location,
    `${product.name} of "${run.id}" does not follow ${name}: at ${pointer || "the top"}: ${issue?.message}`,
  );
}

function loadArtifact(run: Run, name: string, location: string | undefined) {
  return (
    loadRepositoryFile(`artifacts/${run.id}/${name}`) ??
    failBuild(location, `the run "${run.id}" has left no file ${name} in artifacts/${run.id}/`)
  );
}
