import { getErrorMessage } from "@receipts/formats/text/error-message.ts";
import { manifestPath } from "../project.ts";
import type { RunComparison } from "../runs/comparison/compare.ts";
import { readManifest, readProjectManifest } from "../runs/manifest/manifest-file.ts";
import { loadProjectProvider } from "../runs/programs/provider.ts";
import { formatExplanation, formatProgressLine, needsExplanation } from "../runs/report/report.ts";
import { printError, printLine } from "../terminal.ts";
import { findReaders, findStaleRuns, rerunEdited } from "../watch/rerun-edited.ts";
import { watchFiles } from "../watch/watch-files.ts";

/** Executes runs whenever one of their inputs changes, until the process is stopped. */
export async function dev(): Promise<number> {
  const provider = await loadProjectProvider();
  const printComparison = (comparison: RunComparison) => {
    printLine(
      needsExplanation(comparison)
        ? `\n${formatExplanation(comparison)}\n`
        : formatProgressLine(comparison),
    );
  };
  const { manifest } = await readProjectManifest();
  await rerunEdited(await findStaleRuns(manifest, provider), provider, printComparison);
  let { runs } = manifest;
  const files = async () => {
    ({ runs } = (await readManifest()).manifest);
    const inputs = runs.flatMap(({ materials }) => materials.map(({ name }) => name));
    return [manifestPath, ...inputs, ...runs.flatMap(({ absent = [] }) => absent)];
  };
  const onChange = async (changed: ReadonlySet<string>) => {
    try {
      const now = (await readManifest()).manifest;
      const ids = changed.has(manifestPath)
        ? await findStaleRuns(now, provider)
        : findReaders(changed, now.runs);
      await rerunEdited(ids, provider, printComparison);
    } catch (error) {
      printError(getErrorMessage(error));
    }
  };
  await watchFiles(files, onChange, (file) => findReaders(new Set([file]), runs).size > 0);
  printLine(
    `${manifest.runs.length} runs are up to date. Watching for changes. Press Ctrl+C to stop.`,
  );
  return new Promise(() => undefined);
}
