import { printLine } from "@receipts/command-line/terminal.ts";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { createGitRunner } from "../git/repositories.ts";
import { listParents } from "../paths/globs.ts";
import { formatAcceptCommand } from "../privacy/accept-command.ts";
import { root } from "../project.ts";
import { createProjectViews } from "../runs/inputs/project-view.ts";
import { listRequiredEntries } from "../runs/recorded/listings.ts";

const shownNamesMax = 10;

/** Prints a warning for each of the `selected` runs whose listings have an entry that a clone would lack. */
export function warnOfUntrackedEntries(selected: readonly Run[], runs: readonly Run[]): void {
  for (const line of formatWarnings(selected, runs)) printLine(line);
}

function formatWarnings(selected: readonly Run[], runs: readonly Run[]): string[] {
  const listing = selected.filter(({ recorded }) => recorded?.listings && !recorded.historical);
  if (listing.length === 0) return [];
  const files = createGitRunner(root)(["ls-files", "-z"]);
  if (files === undefined) return [];
  const tracked = new Set(files.flatMap((name) => [name, ...listParents(name)]));
  const getView = createProjectViews(runs);
  return listing.flatMap((run) => {
    const names = listRequiredEntries(run, getView(run)).filter((name) => !tracked.has(name));
    if (names.length === 0) return [];
    const more = names.length > shownNamesMax ? ` and ${names.length - shownNamesMax} more` : "";
    return [
      `warning: ${run.id} lists a directory with entries that git does not track: ${names.slice(0, shownNamesMax).join(", ")}${more}. Commit them, or a deploy fails.`,
      `  To leave one out, delete it or move it away, then run: ${formatAcceptCommand(run.id, "--as")} recorded`,
    ];
  });
}
