import { CannotRunError } from "@receipts/command-line/context.ts";
import { printLine } from "@receipts/command-line/terminal.ts";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { manifestPath } from "../project.ts";
import { isUnaccepted } from "../runs/comparison/compare.ts";
import { hasAssumedInputs, isPackageFile } from "../runs/inputs/assumed-inputs.ts";
import { createRunGraph } from "../runs/inputs/run-graph.ts";
import { type ManifestFile, saveManifest } from "../runs/manifest/manifest-file.ts";
import { openPipeline, type Pipeline } from "../runs/pipeline.ts";
import type { RunProvider } from "../runs/programs/provider.ts";
import { checkRecordedRun } from "../runs/recorded/check-recorded.ts";
import { withSeal } from "../runs/recorded/seal.ts";
import { writeVerdicts } from "../runs/report/artifacts.ts";
import { formatFindings } from "../runs/report/report.ts";
import { checkMarkedFiles } from "./marked-files.ts";

export type RunKind = "recorded" | "historical" | "rerun";

/** Changes the kind of accepted runs, and executes nothing. Throws `CannotRunError` before any change. */
export async function convertRuns(
  named: readonly Run[],
  kind: RunKind,
  { manifest, text }: ManifestFile,
  provider: RunProvider,
): Promise<void> {
  const pipeline = await openPipeline(createRunGraph(manifest.runs), provider, []);
  const converted = new Map(named.map((run) => [run.id, convertRun(run, kind, pipeline, text)]));
  const after = { ...manifest, runs: manifest.runs.map((run) => converted.get(run.id) ?? run) };
  // Saving the cache drops the runs that are still recorded, and no earlier verdict may outlive the conversion.
  pipeline.cache.save();
  writeVerdicts(
    named.map(({ id }) => ({ id, verdict: "unavailable", findings: [] })),
    after,
  );
  saveManifest(after);
  for (const { id, materials } of named) {
    const kept = converted.get(id)?.materials.map(({ name }) => name);
    printLine(
      kind === "rerun"
        ? `${id} is rerun from now on. Execute it: npx --no -- receipts rerun ${id}`
        : `${id} is now a ${kind} run. Its accepted result stays, and is not rerun.`,
    );
    for (const { name } of materials.filter((input) => !kept?.includes(input.name)))
      printLine(`  ${name} is no longer an input, so that libraries can be upgraded.`);
  }
  const results = { after, executions: new Map(), unavailable: new Map() };
  const { stale, errors, warnings } = await checkMarkedFiles(results, { write: true });
  for (const message of [...stale, ...warnings, ...errors]) printLine(message);
  printLine(`Commit ${manifestPath}${stale.length > 0 ? ", with the changed pages" : ""}.`);
}

function convertRun(entry: Run, kind: RunKind, pipeline: Pipeline, manifestText: string): Run {
  const refuse = (problem: string) =>
    new CannotRunError(`accept: ${entry.id} ${problem}\nNothing was converted.`);
  if (kind === "rerun" && !entry.recorded) return entry;
  if (isUnaccepted(entry)) throw refuse("has no accepted result. Accept it first.");
  if (entry.browser)
    throw refuse(`is repeated in browsers. Remove "browser" from its entry in ${manifestPath}.`);
  if (!entry.recorded && kind === "recorded" && hasAssumedInputs(entry))
    throw refuse(
      "has every file as an input, so any edit would fail it. Add it again with --reads.",
    );
  // Nothing shows which commit had the tools and libraries that gave the result, so none is named.
  const sealed = entry.recorded ? entry : withSeal(withoutPackageFiles(entry), {});
  const { historical: _, ...strict } = sealed.recorded ?? {};
  const aging = { ...sealed, recorded: { ...strict, historical: true as const } };
  // A result that is recorded already may age after its inputs have changed.
  const checked = entry.recorded && kind === "historical" ? aging : { ...sealed, recorded: strict };
  const { comparison } = checkRecordedRun(checked, { ...pipeline, manifestText });
  if (comparison.verdict !== "recorded") {
    const findings = formatFindings(pipeline.redact(comparison), "changed");
    throw refuse(
      `has changed since it was accepted. Restore its files, or accept a new result first.\n${findings}`,
    );
  }
  if (kind !== "rerun") return kind === "historical" ? aging : checked;
  const { recorded: _recorded, ...run } = entry;
  return run;
}

/** Their digests do not belong to the accepted result: a run that is rerun passes after they change. */
function withoutPackageFiles(run: Run): Run {
  return { ...run, materials: run.materials.filter((input) => !isPackageFile(run, input)) };
}
