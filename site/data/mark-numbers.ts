import { findDocument } from "@receipts/astro/views/documents.ts";
import { createMarker, type NumberMarker } from "@receipts/astro/views/mark-numbers.ts";
import { readArtifactBytes } from "./outputs.ts";
import { getRun, project } from "./runs.ts";

/** Creates a marker for the output of a run that has any version of `schema`. */
export function createNumberMarker(id: string, schema: string, where?: string): NumberMarker {
  return createMarker(id, findDocument({ project, run: id, usage: where }, schema));
}

/** Creates a marker for a JSON output of a run. */
export function createOutputMarker(id: string, name: string, where?: string): NumberMarker {
  return createMarker(id, { name, bytes: readArtifactBytes(getRun(id, where).run, name, where) });
}
