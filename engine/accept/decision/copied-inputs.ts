import { statSync } from "node:fs";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { listPublicOutputs, listRunOutputs } from "../../paths/outputs.ts";
import { formatFileArgument } from "../../privacy/accept-command.ts";
import { listAcceptedInputs, listUnsetInputs } from "../../privacy/new-inputs.ts";
import { emptyDigest } from "../../privacy/newly-private.ts";
import { isPrivate } from "../../privacy/withheld-files.ts";
import { inRoot } from "../../project.ts";
import { getContentDigest, readContent } from "../../runs/inputs/content.ts";
import { createDigestFinder } from "../../runs/inputs/digest-keys.ts";
import type { Proposal } from "../acceptable.ts";

// The later versions of a public input need no decision, and neither does a lock file, or any new input of a project that
// has withheld only printed text. So a withheld file must not become one of them by a copy.

/** Returns a function that says why a run must not be accepted, if one of its public inputs now has a withheld file's bytes. */
export function createCopyCheck(
  proposed: Proposal,
  published: readonly string[],
): (run: Run) => string | undefined {
  const { before, after, withheld } = proposed;
  // One run's mark withholds a file in all.
  const accepted = before.runs
    .flatMap(listAcceptedInputs)
    .filter(({ name }) => !withheld.inputs.has(name));
  const known = [...accepted, ...before.runs.flatMap(listPublicOutputs)];
  const open = new Set([emptyDigest, ...known.map(({ digest }) => digest?.sha256)]);
  const names = new Set(accepted.map(({ name }) => name));
  const added = listUnsetInputs(after.runs).filter((name) => !withheld.inputs.has(name));
  const checked = names.union(new Set(added)).difference(new Set(published));
  const listChanged = (run: Run) =>
    run.materials
      .filter(({ name, from }) => !from && checked.has(name))
      .flatMap(({ name, bytes, digest }) =>
        digest && !open.has(digest.sha256) ? { name, bytes, plain: digest.sha256 } : [],
      );
  const sizes = new Set(after.runs.flatMap(listChanged).map(({ bytes }) => bytes));
  if (sizes.size === 0) return () => undefined;
  const findOriginal = createDigestFinder(listPrivateDigests(proposed, sizes));
  return (run) => {
    for (const { name, plain } of listChanged(run)) {
      const original = findOriginal(plain);
      if (original === undefined) continue;
      const file = formatFileArgument(name);
      const problem = names.has(name)
        ? `the public ${name}, which now has the content of the withheld ${original}. Restore ${name}`
        : `the new ${name}, which has the content of the withheld ${original}. Make git ignore it, and pass --withhold ${file}`;
      return `reads ${problem}. If that content may be public, pass --publish ${file}.`;
    }
    return undefined;
  };
}

/** The manifest has no digest of a file that has changed since, or that belonged to a removed run. Those of some `sizes` are hashed. */
function listPrivateDigests(
  { before, after, withheld }: Proposal,
  sizes: ReadonlySet<number | undefined>,
) {
  const inputs = [...before.runs, ...after.runs]
    .flatMap(({ materials }) => materials)
    .filter(({ name, from }) => {
      const withholding = withheld.inputs.get(name);
      return !from && isPrivate(withholding) && !withholding?.isUndecided;
    });
  // A new output may itself be a copy of the public input.
  const outputs = before.runs.flatMap(listRunOutputs).filter(({ publish }) => publish === "name");
  const names = new Set([...inputs.map(({ name }) => name), ...(after.withheld ?? [])]);
  return [
    ...inputs.flatMap(({ name, digest }) => (digest ? [[name, digest] as const] : [])),
    ...outputs.flatMap(({ path, digest }) => (digest ? [[path, digest] as const] : [])),
    ...[...names].flatMap((name) => {
      try {
        if (!sizes.has(statSync(inRoot(name)).size)) return [];
        return [[name, { sha256: getContentDigest(readContent(inRoot(name))) }] as const];
      } catch {
        // A glob, or a file that is missing or unreadable, has no content to compare.
        return [];
      }
    }),
  ];
}
