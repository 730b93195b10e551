import type { Run } from "@receipts/formats/engine/manifest.ts";
import { inputSchema } from "@receipts/formats/engine/run-schema.ts";
import { isWithin, listParents } from "../paths/globs.ts";
import { CannotRecordError, type Observation } from "../runs/discovery/observe.ts";
import { withoutGitAccesses } from "../runs/discovery/unread-inputs.ts";
import type { Placeholders } from "../runs/execution/settings.ts";
import { resolveLinks } from "../runs/inputs/links.ts";
import { listPossiblyListed } from "../runs/inputs/possibly-listed.ts";
import { isNeverInput, type ProjectView } from "../runs/inputs/project-view.ts";
import { listOtherEntries } from "../runs/recorded/listings.ts";

/** Returns the directories of the project that the command listed, or may have. Throws `CannotRecordError`. */
export function findListedDirectories(run: Run, observation: Observation, view: ProjectView) {
  const { accesses, used, copy } = withoutGitAccesses(observation);
  const seen = [...(used ?? [])].filter(([, { uses }]) => uses.has("list")).map(([name]) => name);
  // Access times do not cover the top directory.
  const unseen = accesses ? [] : [".", ...(used ? [] : listPossiblyListed(run))];
  const listed = [...seen, ...unseen]
    .map((name) => resolveLinks(name, run).name)
    .filter((name) => view.getKind(name) === "directory" && !isNeverInput(name))
    .filter((name) => !copy.libraries.some((library) => isWithin(name, library)));
  const invalid = listed.find((name) => name !== "." && !inputSchema.safeParse({ name }).success);
  if (invalid === undefined) return listed;
  throw new CannotRecordError(
    `the name ${JSON.stringify(invalid)} has a backslash or a control character. Rename the directory.`,
  );
}

/** Returns what stands in for the entries of a run's listings, so that the kept execution sees the same names. */
export function planPlaceholders(run: Run, { copy }: Observation, view: ProjectView): Placeholders {
  const listed = (run.recorded?.listings ?? []).map(({ directory }) => directory);
  const used = [run.directory, ...listed, ...(run.directories ?? [])];
  const staged = new Set([
    ...used.flatMap((name) => [name, ...listParents(name)]),
    ...(run.links ?? []).map(({ name }) => name),
  ]);
  const names = new Set(
    listed.flatMap((name) => listOtherEntries(run, name, view)).filter((it) => !staged.has(it)),
  );
  const links = copy.links.filter(({ name }) => names.has(name));
  for (const { name } of links) names.delete(name);
  return {
    files: [...names].filter((name) => view.getKind(name) === "file"),
    directories: [...names].filter((name) => view.getKind(name) === "directory"),
    links,
  };
}
