import { existsSync, readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { saveEdited } from "../ownership/edit-file.ts";
import { inRoot, manifestPath } from "../project.ts";
import { acceptedOutputs, filesOf } from "../runs/accepted.ts";
import type { Rerun } from "../runs/rerun-all.ts";
import { fillMarks, markedRuns } from "./fill-marks.ts";

/** Folders that hold no text of the author's. */
const skipped = new Set(["node_modules", "accepted", "artifacts", "build", "dist"]);

/**
 * Compares the marked figures in the project's Markdown files with the runs' results (the accepted ones
 * for runs that did not execute). Returns a message for each wrong figure; with `write`, also corrects
 * it.
 */
export async function checkMarkedFiles(
  rerun: Pick<Rerun, "executions" | "unavailable" | "after">,
  { write }: { readonly write: boolean },
): Promise<readonly string[]> {
  const sentences: string[] = [];
  for (const file of markdownBelow("")) {
    const before = readFileSync(inRoot(file), "utf8");
    const ids = markedRuns(before);
    if (ids.size === 0) continue;
    const results = await resultsOf(ids, rerun);
    const { text, problems } = fillMarks(before, (id, name) => results.get(id)?.get(name));
    for (const { line, sentence } of problems) sentences.push(`${file}:${line}: ${sentence}`);
    if (write && text !== before) saveEdited(file, text);
  }
  return sentences;
}

/** Returns the files of some runs, by the id of the run and their name. */
async function resultsOf(
  ids: ReadonlySet<string>,
  { executions, unavailable, after }: Pick<Rerun, "executions" | "unavailable" | "after">,
): Promise<ReadonlyMap<string, ReadonlyMap<string, Buffer>>> {
  const results = new Map<string, ReadonlyMap<string, Buffer>>();
  for (const run of after.runs.filter(({ id }) => ids.has(id))) {
    const outputs =
      executions.get(run.id) ?? unavailable.get(run.id) ?? (await acceptedOutputs(run));
    if (outputs !== undefined) results.set(run.id, filesOf(outputs));
  }
  return results;
}

/** Returns the project's own Markdown files below a directory, sorted. */
function markdownBelow(folder: string): readonly string[] {
  const has = (name: string) => folder !== "" && existsSync(inRoot(folder, name));
  // A directory with its own manifest is another project, whose markers name its own runs. The exception is a
  // directory that was published into, such as docs/: the author's pages are there, next to copies of the inputs.
  const isPublished = has(manifestPath) && has("SHA256SUMS");
  if (has(manifestPath) && !isPublished) return [];
  const entries = readdirSync(inRoot(folder), { withFileTypes: true });
  return entries
    .filter(({ name }) => !name.startsWith(".") && !skipped.has(name))
    .filter(({ name }) => !(isPublished && name === "sources"))
    .flatMap((entry) => {
      const file = path.posix.join(folder, entry.name);
      if (entry.isDirectory()) return markdownBelow(file);
      return entry.isFile() && file.endsWith(".md") ? [file] : [];
    })
    .sort();
}
