import { printError, printLine } from "@receipts/command-line/terminal.ts";
import { readersOf, rerunEdited, staleRuns } from "../developing/rerun-edited.ts";
import { watchFiles } from "../developing/watch-files.ts";
import { manifestPath } from "../project.ts";
import type { Judged } from "../runs/compare.ts";
import { readManifest } from "../runs/manifest-file.ts";
import { providedByProject } from "../runs/provided-by-project.ts";
import { explanation, progressLine } from "../runs/report.ts";
import { projectManifest } from "./project-manifest.ts";

/** Executes runs whenever a file changes that they read, until it is stopped. */
export async function dev(): Promise<number> {
  const provided = await providedByProject();
  const tell = (judged: Judged) => {
    printLine(judged.verdict === "good" ? progressLine(judged) : `\n${explanation(judged)}\n`);
  };
  const manifest = await projectManifest();
  await rerunEdited(await staleRuns(manifest, provided), provided, tell);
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
        ? await staleRuns(now, provided)
        : readersOf(changed, now.runs);
      await rerunEdited(ids, provided, tell);
    } catch (problem) {
      printError(problem instanceof Error ? problem.message : String(problem));
    }
  };
  await watchFiles(files, onChange, (file) => readersOf(new Set([file]), runs).size > 0);
  printLine(
    `${manifest.runs.length} runs are up to date. Watching for changes. Press Ctrl+C to stop.`,
  );
  return new Promise(() => undefined);
}
