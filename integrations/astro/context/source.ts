import type { Run } from "@receipts/formats/engine/manifest.ts";
import { failBuild } from "receipts/presentation/fail-build.ts";
import { findNamedInputs } from "receipts/results/listing.ts";
import { getWithheldInputs, type LoadedInput, loadInput } from "./project.ts";
import { getChangedInputs } from "./recorded.ts";

/** Loads the named input of a run, or its only one. Fails the build unless the site publishes that input. */
export function loadPublicInput(run: Run, file: string | undefined, usage: string): LoadedInput {
  const [input, ...others] = file === undefined ? run.materials : findNamedInputs(run, file);
  const formatNames = (inputs: Run["materials"]) => inputs.map(({ name }) => name).join(", ");
  if (input === undefined) {
    const problem = `the run "${run.id}" has no input ${file ?? ""}`.trim();
    return failBuild(usage, `${problem}. Its inputs: ${formatNames(run.materials) || "none"}`);
  }
  if (others.length > 0)
    failBuild(usage, `set file="…" to one of: ${formatNames([input, ...others])}`);
  if (getWithheldInputs().has(input.name))
    failBuild(usage, `${input.name} is withheld, so no page can show it`);
  if (getChangedInputs(run.id).has(input.name))
    failBuild(
      usage,
      `${input.name} has changed since the recording, so the site does not have it. Replace the component with a code block, or show the new version: npx --no -- receipts accept ${run.id} --record`,
    );
  return loadInput(input, usage);
}
