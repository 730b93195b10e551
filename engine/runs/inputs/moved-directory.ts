import type { Run } from "@receipts/formats/engine/manifest.ts";
import { git } from "../../git/git.ts";
import { isWithin, listParents } from "../../paths/globs.ts";
import { getOutputPath } from "../../paths/outputs.ts";
import { acceptedDirectory } from "../../project.ts";
import { getKindOnDisk } from "./project-view.ts";

export type DirectoryMove = { readonly from: string; readonly to: string };

/**
 * Returns a missing directory of a run, if exactly one other directory has the files that the run had there. This is a
 * guess, for use in advice only.
 */
export function findMovedDirectory(run: Run): DirectoryMove | undefined {
  const inputs = run.materials.filter(({ from }) => from === undefined).map(({ name }) => name);
  const generated = [
    ...run.materials.filter(({ from }) => from !== undefined).map(({ name }) => name),
    ...run.products.map((product) => getOutputPath(run, product)),
  ];
  const missing = [...new Set([...inputs, ...generated].flatMap(listParents))]
    .filter((directory) => getKindOnDisk(directory) === undefined)
    .sort();
  const known = missing.length === 0 ? [] : listProjectFiles();
  for (const from of missing) {
    const listBelow = (names: readonly string[]) =>
      names.filter((name) => isWithin(name, from)).map((name) => name.slice(from.length));
    // A clone may lack the outputs, so they count only for a run that starts there and has nothing else.
    const hasOnlyOutputs = listBelow(inputs).length === 0 && isWithin(run.directory, from);
    const files = listBelow(hasOnlyOutputs ? generated : inputs);
    const candidates = known.flatMap((name) =>
      files.filter((file) => name.endsWith(file)).map((file) => name.slice(0, -file.length)),
    );
    const [to, other] = [...new Set(candidates)].filter(
      (directory) =>
        !isWithin(directory, acceptedDirectory) &&
        files.every((file) => getKindOnDisk(directory + file) === "file"),
    );
    if (to !== undefined && other === undefined) return { from, to };
  }
  return undefined;
}

function listProjectFiles(): readonly string[] {
  try {
    return git("ls-files", "-z", "--cached", "--others", "--exclude-standard")
      .toString()
      .split("\0");
  } catch {
    // The project is not in a repository.
    return [];
  }
}
