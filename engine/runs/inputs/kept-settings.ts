import path from "node:path";
import { isWithheld, type Run } from "@receipts/formats/engine/manifest.ts";
import { getOutputPath } from "../../paths/outputs.ts";
import { inRoot } from "../../project.ts";
import { getContentDigest, readContent } from "./content.ts";
import { createProjectViews, type ProjectView } from "./project-view.ts";

// A `publish` setting belongs to one name in one run. These functions keep it when the name or the run goes away.

type Input = Run["materials"][number];

/**
 * Returns whether a new file may be a withheld input under another name, or more of the same data: it has the content
 * of one, or the extension of one that is missing or is in the same directory.
 */
export function resemblesWithheldInput(
  name: string,
  { view, runs }: { readonly view: ProjectView; readonly runs: readonly Run[] },
): boolean {
  const withheld = runs.flatMap(({ materials }) =>
    materials.filter(({ publish, digest }) => publish === "name" && digest !== undefined),
  );
  if (withheld.length === 0) return false;
  const isAlike = (input: Input) =>
    path.posix.extname(input.name) === path.posix.extname(name) &&
    (path.posix.dirname(input.name) === path.posix.dirname(name) ||
      view.getKind(input.name) === undefined);
  if (withheld.some(isAlike)) return true;
  const sha256 = getContentDigest(readContent(inRoot(name)));
  return withheld.some(({ digest }) => digest?.sha256 === sha256);
}

/** Returns the remaining runs, each with the settings that withheld one of its inputs in the removed runs. */
export function withSettingsOf(removed: readonly Run[], runs: readonly Run[]): Run[] {
  const files = removed.flatMap((run) => [
    ...run.materials,
    ...run.products.map((output) => ({ ...output, name: getOutputPath(run, output) })),
  ]);
  const settings = new Map<string, "name" | "digest">();
  for (const { name, publish } of files.filter(isWithheld)) {
    if (settings.get(name) !== "name") settings.set(name, publish === "digest" ? publish : "name");
  }
  if (settings.size === 0) return [...runs];
  const getView = createProjectViews(runs);
  return runs.map((run) => {
    const view = getView(run);
    const appeared = (run.absent ?? []).filter((name) => view.getKind(name) === "file");
    const unlisted = [...new Set([...(run.globs ?? []).flatMap(view.findMatches), ...appeared])]
      .filter((name) => settings.has(name) && !run.materials.some((input) => input.name === name))
      .map((name): Input => ({ name }));
    const materials = [...run.materials, ...unlisted].map((input) => {
      const publish = settings.get(input.name);
      return publish === undefined || input.publish === "name" ? input : { ...input, publish };
    });
    return { ...run, materials };
  });
}
