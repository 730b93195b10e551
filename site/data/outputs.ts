import {
  type DocumentSchema,
  loadDocument as loadViewDocument,
} from "@receipts/astro/views/documents.ts";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { failBuild } from "./fail-build.ts";
import { loadRepositoryFile } from "./repository.ts";
import { project } from "./runs.ts";

/** Returns the text of one file of a run: an output, `stdout.txt` or `stderr.txt`. */
export function readArtifactText(run: Run, name: string, location?: string): string {
  return loadArtifact(run, name, location).text;
}

/** Returns the bytes of one file of a run. */
export function readArtifactBytes(run: Run, name: string, location?: string): Buffer {
  return loadArtifact(run, name, location).bytes;
}

/** Parses the run's output that has this schema. Fails the build unless there is exactly one and it is valid. */
export function loadDocument<Document>(
  run: Run,
  { name, schema }: { readonly name: string; readonly schema: DocumentSchema<Document> },
  location?: string,
): Document {
  return loadViewDocument({ project, run: run.id, usage: location }, name, schema).document;
}

function loadArtifact(run: Run, name: string, location: string | undefined) {
  return (
    loadRepositoryFile(`artifacts/${run.id}/${name}`) ??
    failBuild(location, `the run "${run.id}" has left no file ${name} in artifacts/${run.id}/`)
  );
}
