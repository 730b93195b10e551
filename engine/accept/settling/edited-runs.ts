import type { Run } from "@receipts/formats/engine/manifest.ts";
import { inRoot } from "../../project.ts";
import { hasAssumedInputs } from "../../runs/inputs/assumed-inputs.ts";
import { getContentDigest, readContent } from "../../runs/inputs/content.ts";
import type { RunGraph } from "../../runs/inputs/run-graph.ts";

/** Returns whether an observed run has a new or changed source, and so is likely to use other files than its entry lists. */
export function isEdited(entry: Run, { getCurrent, unsaved }: RunGraph): boolean {
  if (!entry.observed || entry.recorded) return false;
  const isKnownInput = (name: string) => !hasAssumedInputs(entry) || entry.globs?.includes(name);
  const sources = getCurrent(entry).materials.filter(
    ({ name, from }) => !from && isKnownInput(name),
  );
  try {
    return sources.some(
      ({ name, digest }) =>
        digest === undefined ||
        digest.sha256 !== getContentDigest(unsaved.get(name) ?? readContent(inRoot(name))),
    );
  } catch {
    // The execution reports an unreadable input.
    return true;
  }
}
