import type { Run } from "@receipts/formats/engine/manifest.ts";
import { listResolvedPaths } from "../../git/repositories.ts";
import { findFilters } from "../../git/rules.ts";
import { resolveRealPath } from "../../paths/real-path.ts";
import { root } from "../../project.ts";
import type { InputContent } from "../inputs/content.ts";

export const lfsPointerProblem =
  "is a Git LFS pointer, not the file itself. Run `git lfs pull`. In a workflow, set `lfs: true` on actions/checkout";

/** Git LFS takes no larger file for a pointer. */
const pointerBytesMax = 1024;

/** Returns the SHA-256 digest of the file that a Git LFS pointer stands for; undefined for other content. */
export function readLfsPointer(content: InputContent | undefined): string | undefined {
  if (content === undefined || "file" in content || content.length > pointerBytesMax)
    return undefined;
  const text = content.toString("latin1");
  if (!/^version https?:\/\/(?:git-lfs\.github\.com|hawser\.github\.com)\//.test(text))
    return undefined;
  return /^oid sha256:([0-9a-f]{64})$/m.exec(text)?.[1];
}

/**
 * Returns the inputs whose content was not downloaded. A pointer outside Git LFS, such as a test fixture, is an ordinary
 * file, unless it points to the accepted input.
 */
export function findPointerInputs(
  { materials }: Run,
  contents: ReadonlyMap<string, InputContent>,
): readonly string[] {
  const pointers = [...contents.keys()].filter((name) => readLfsPointer(contents.get(name)));
  if (pointers.length === 0) return [];
  const top = resolveRealPath(root);
  const getFile = (name: string) => listResolvedPaths(name, top).at(-1) ?? "";
  const filters = findFilters(pointers.map(getFile), top);
  const accepted = new Map(materials.map(({ name, digest }) => [name, digest?.sha256]));
  return pointers.filter(
    (name) =>
      filters.has(getFile(name)) || accepted.get(name) === readLfsPointer(contents.get(name)),
  );
}
