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
import { findImports } from "./unlisted-libraries.ts";

/**
 * Returns a recorded run with the files that pin the libraries that it loads, because nothing else shows an upgrade.
 * A file that git ignores is left out: a deploy does not have the author's version.
 */
export function withLibraryLists(run: Run, { accesses }: Observation, project: Executor): Run {
  const { dependencies = [] } = run;
  const isNode = (name: string) => path.posix.basename(name) === "node_modules";
  const hasNode = dependencies.some(isNode);
  const hasOthers =
    !dependencies.every(isNode) || (accesses !== undefined && findImports(accesses).size > 0);
  const parents = [run.directory, ...dependencies.filter((name) => !isInHome(name))].flatMap(
    listParents,
  );
  const names = [...new Set([".", "requirements", run.directory, ...parents])]
    .filter((place) => place === "." || project.view.getKind(place) === "directory")
    .flatMap(project.view.listEntries)
    .filter((name) => isLibraryListName(name) && project.view.getKind(name) === "file")
    .filter((name) => (isPackageFileName(name) ? hasNode : hasOthers));
  if (names.length === 0) return run;
  const hidden = findPrivateFiles(names, root);
  const shared = names.filter((name) => !hidden.has(name));
  return withInputs(run, shared, project);
}
