import path from "node:path";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { isLibraryListName, isPackageFileName } from "@receipts/formats/engine/package-files.ts";
import { listParents } from "../paths/globs.ts";
import { findPrivateFiles } from "../privacy/private-files.ts";
import { root } from "../project.ts";
import type { Observation } from "../runs/discovery/observe.ts";
import type { Executor } from "../runs/execution/executor.ts";
import { withInputs } from "../runs/inputs/current-inputs.ts";
import { isInHome } from "../runs/inputs/dependencies.ts";
import type { ProjectView } from "../runs/inputs/project-view.ts";
import { findImports } from "./unlisted-libraries.ts";

/** Returns a recorded run with the files that pin the libraries that it loads, because nothing else shows an upgrade. */
export function withLibraryLists(run: Run, { accesses }: Observation, project: Executor): Run {
  const hasImports = accesses !== undefined && findImports(accesses).size > 0;
  const names = findLibraryLists(run, project.view, hasImports);
  return names.length === 0 ? run : withInputs(run, names, project);
}

/** Returns the files that pin a run's libraries, except ignored ones: a deploy does not have the author's version. */
export function findLibraryLists(
  run: Run,
  view: ProjectView,
  hasImports = false,
): readonly string[] {
  const { dependencies = [] } = run;
  const isNode = (name: string) => path.posix.basename(name) === "node_modules";
  const hasNode = dependencies.some(isNode);
  const hasOthers = !dependencies.every(isNode) || hasImports;
  const parents = [run.directory, ...dependencies.filter((name) => !isInHome(name))].flatMap(
    listParents,
  );
  const names = [...new Set([".", "requirements", run.directory, ...parents])]
    .filter((place) => place === "." || view.getKind(place) === "directory")
    .flatMap(view.listEntries)
    .filter((name) => isLibraryListName(name) && view.getKind(name) === "file")
    .filter((name) => (isPackageFileName(name) ? hasNode : hasOthers));
  if (names.length === 0) return [];
  const hidden = findPrivateFiles(names, root);
  return names.filter((name) => !hidden.has(name));
}
