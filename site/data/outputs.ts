import type { Run, RunOutput } from "@receipts/formats/engine/manifest.ts";
import * as z from "zod/v4/core";
import { failBuild } from "./fail-build.ts";
import { memoize } from "./memoize.ts";
import { readRepositoryFile } from "./repository.ts";

const parseJson = memoize<unknown>(JSON.parse);

/** The manifest entry (`product`) of one of a run's output files, with the file's text from `artifacts/`. */
export type OutputText = { readonly product: RunOutput; readonly text: string };

/** Returns the text of one file of a run: an output, `stdout.txt` or `stderr.txt`. */
export function readArtifactText(run: Run, name: string, location?: string): string {
  const text = readRepositoryFile(`artifacts/${run.id}/${name}`);
  return (
    text ??
    failBuild(location, `the run "${run.id}" has left no file ${name} in artifacts/${run.id}/`)
  );
}

/**
 * Returns the output called `name`, or the only output if no name is given. Fails the build if there is no match or
 * more than one.
 */
export function loadOutput(run: Run, name: string | undefined, location?: string): OutputText {
  const names = run.products.map((product) => product.name).join(", ");
  const candidates = run.products.filter((it) => name === undefined || it.name === name);
  const [product] = candidates;
  if (product === undefined) {
    return failBuild(
      location,
      `the run "${run.id}" has no product ${name ?? ""}; it has: ${names}`,
    );
  }
  if (candidates.length > 1) {
    return failBuild(location, `the run "${run.id}" has several products; name one of: ${names}`);
  }
  return { product, text: readArtifactText(run, product.name, location) };
}

/** Parses an output as JSON. Fails the build if it has another media type. */
export function loadJsonOutput(
  run: Run,
  name: string | undefined,
  location?: string,
): { readonly product: RunOutput; readonly document: unknown } {
  const { product, text } = loadOutput(run, name, location);
  if (product.mediaType !== "application/json") {
    return failBuild(location, `${product.name} of "${run.id}" is ${product.mediaType}, not JSON`);
  }
  return { product, document: parseJson(text) };
}

/** Parses the run's output that has this schema. Fails the build unless there is exactly one and it is valid. */
export function loadDocument<Schema extends z.$ZodType>(
  run: Run,
  { name, schema }: { readonly name: string; readonly schema: Schema },
  location?: string,
): z.output<Schema> {
  const [product, ...others] = run.products.filter((it) => it.schema === name);
  if (product === undefined || others.length > 0) {
    return failBuild(
      location,
      `the run "${run.id}" must have exactly one product of schema ${name}`,
    );
  }
  const result = z.safeParse(schema, loadJsonOutput(run, product.name, location).document);
  if (result.success) return result.data;
  const [issue] = result.error.issues;
  const pointer = issue?.path.map((step) => `/${String(step)}`).join("") ?? "";
  return failBuild(
    location,
    `${product.name} of "${run.id}" does not follow ${name}: at ${pointer || "the top"}: ${issue?.message}`,
  );
}
