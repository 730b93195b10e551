import { existsSync, readdirSync } from "node:fs";
import path from "node:path";
import { getErrorMessage } from "@receipts/formats/text/error-message.ts";
import { withAcceptRefusal } from "../accept/decision/advice.ts";
import { isPost, listPostDirectories } from "../blocks/posts.ts";
import { readProjectBlocks } from "../blocks/project-blocks.ts";
import { rerunForPreview } from "../preview.ts";
import { inRoot, manifestPath } from "../project.ts";
import type { Preview } from "../public-rerun.ts";
import type { RunComparison } from "../runs/comparison/compare.ts";
import { isNeverInput, isSearchable } from "../runs/inputs/project-view.ts";
import { readManifest, readProjectManifest } from "../runs/manifest/manifest-file.ts";
import { loadProjectProvider } from "../runs/programs/provider.ts";
import { formatExplanation, formatProgressLine, needsExplanation } from "../runs/report/report.ts";
import type { RerunResult } from "../runs/report/rerun-result.ts";
import { printError, printLine } from "../terminal.ts";
import { findReaders, findStaleRuns, rerunEdited } from "../watch/rerun-edited.ts";
import { watchFiles } from "../watch/watch-files.ts";

/** Executes runs whenever one of their inputs changes, until the process is stopped. */
export async function dev(): Promise<number> {
  const directories = await listPostDirectories();
  await (directories.length === 0 ? watchRuns() : watchRunsAndPosts(directories));
  return new Promise(() => undefined);
}

async function watchRuns(): Promise<void> {
  const provider = await loadProjectProvider();
  const printComparison = (comparison: RunComparison, summarize: () => RerunResult) => {
    printLine(
      needsExplanation(comparison)
        ? `\n${formatExplanation(withAcceptRefusal(comparison, summarize()))}\n`
        : formatProgressLine(comparison),
    );
  };
  const { manifest } = await readProjectManifest();
  const start = async () =>
    rerunEdited(await findStaleRuns(manifest, provider), provider, printComparison);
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
  await watchFiles(files, start, onChange, (file) => findReaders(new Set([file]), runs).size > 0);
  printLine(
    `${manifest.runs.length} runs are up to date. Watching for changes. Press Ctrl+C to stop.`,
  );
}

/** Previews the code blocks too, as a site's development server does. */
async function watchRunsAndPosts(directories: readonly string[]): Promise<void> {
  const { runs } = (await readProjectManifest()).manifest;
  const declared = runs.flatMap(({ materials }) => materials.map(({ name }) => name));
  let last: Preview | undefined;
  const rerun = async () => {
    try {
      last = await rerunForPreview({ reuse: true }, { log: printLine });
      for (const line of [...last.report, ...(last.warnings ?? [])]) printLine(line);
      // A preview omits these, because Astro prints them when it compiles a post.
      for (const line of (await readProjectBlocks()).warnings) printLine(line);
      if (last.error !== undefined) printLine(last.error);
      last.prepare?.();
    } catch (error) {
      printError(getErrorMessage(error));
    }
  };
  const listWatched = () => directories.flatMap(listDirectories);
  // The directory of each listed path is watched.
  const files = async () => [
    ...(last?.inputs ?? [manifestPath, ...declared]),
    ...listWatched().map((directory) => path.posix.join(directory, "*")),
  ];
  const isRelevant = (file: string) =>
    isPost(file, directories) || (last?.isInput(file) ?? true) || listWatched().includes(file);
  const onChange = async (changed: ReadonlySet<string>) => {
    if ([...changed].some(isRelevant)) await rerun();
  };
  await watchFiles(files, rerun, onChange, isRelevant);
  printLine("Watching the posts and inputs for changes. Press Ctrl+C to stop.");
}

function listDirectories(directory: string): readonly string[] {
  if (!existsSync(inRoot(directory))) return [];
  const children = readdirSync(inRoot(directory), { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => path.posix.join(directory, name))
    .filter((name) => isSearchable(name) && !isNeverInput(name));
  return [directory, ...children.flatMap(listDirectories)];
}
