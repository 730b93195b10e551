import { statSync } from "node:fs";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { isLibraryListName } from "@receipts/formats/engine/package-files.ts";
import { listRunOutputs } from "../../paths/outputs.ts";
import { findUndecidedInputs, isGenerated, listAcceptedInputs } from "../../privacy/new-inputs.ts";
import { emptyDigest } from "../../privacy/newly-private.ts";
import { getUnreadReason } from "../../privacy/unread-inputs.ts";
import { readWithheldList } from "../../privacy/withheld-list.ts";
import { inRoot, root } from "../../project.ts";
import { getContentDigest, readContent } from "./content.ts";
import { createDigestTest } from "./digest-keys.ts";

// A new script or program needs no decision, so a withheld file must not become one by a new name.

/**
 * Returns the new inputs of a run that have the content of a withheld file, or that take the place of one that it no longer reads.
 * `measured` has the digests of the run's inputs, and `stored` are the runs in the manifest.
 */
export function findRenamedInputs(measured: Run, stored: readonly Run[]): ReadonlySet<string> {
  const accepted = stored.flatMap(listAcceptedInputs);
  const former = stored.find(({ id }) => id === measured.id)?.materials ?? [];
  const withheld = stored
    .flatMap((run) => [...run.materials, ...listRunOutputs(run)])
    .filter(({ publish }) => publish === "name");
  const marked = new Set(withheld.map(({ name }) => name));
  const known = new Set([...accepted, ...withheld].map(({ name }) => name));
  const added = measured.materials.filter(
    ({ name, from, publish }) =>
      !(from || publish || known.has(name) || isGenerated(name) || getUnreadReason(name, measured)),
  );
  if (added.length === 0) return new Set();
  const kept = new Set(measured.materials.map(({ name }) => name));
  const lost = former.filter(
    ({ name, from }) => !from && marked.has(name) && !(kept.has(name) || isLibraryListName(name)),
  );
  const open = new Set([emptyDigest, ...accepted.map(({ digest }) => digest?.sha256)]);
  const unknown = added.filter(({ digest }) => digest && !open.has(digest.sha256));
  const isWithheldContent = createDigestTest([
    ...withheld.flatMap(({ digest }) => digest ?? []),
    ...hashWithheldFiles([...stored, measured], new Set(unknown.map(({ bytes }) => bytes))),
  ]);
  const copies = unknown.filter(({ digest }) => digest && isWithheldContent(digest.sha256));
  const formerNames = new Set(former.map(({ name }) => name));
  const isGained = ({ name }: Run["materials"][number]) => !formerNames.has(name);
  const successors = [
    ...copies,
    ...measured.materials.filter((it) => it.publish === "name" && isGained(it)),
  ];
  const suspects = unknown.filter((it) => isGained(it) && !isLibraryListName(it.name));
  return new Set(
    (lost.length > successors.length ? [...suspects, ...copies] : copies).map(({ name }) => name),
  );
}

/**
 * Returns the digests of the withheld inputs and listed files on disk that have one of some sizes. The manifest has no
 * digest of a file that was never accepted, has changed since, or belonged to a removed run.
 */
function hashWithheldFiles(runs: readonly Run[], sizes: ReadonlySet<number | undefined>) {
  if (sizes.size === 0) return [];
  const marked = runs.flatMap(({ materials }) =>
    materials.flatMap(({ name, publish }) => (publish === "name" ? name : [])),
  );
  return [...new Set([...marked, ...readWithheldList(root)])].flatMap((name) => {
    try {
      const stat = statSync(inRoot(name));
      if (!(stat.isFile() && sizes.has(stat.size))) return [];
      return { sha256: getContentDigest(readContent(inRoot(name))) };
    } catch {
      // A glob, or a file that is missing or unreadable, has no content to compare.
      return [];
    }
  });
}

/** Marks the renamed inputs of a measured run that would need no decision. `accept` asks about the others. */
export function markExemptInputs(run: Run, stored: readonly Run[], runs: readonly Run[]): Run {
  const renamed = findRenamedInputs(run, stored);
  if (renamed.size === 0) return run;
  return markInputs(
    run,
    renamed.difference(new Set(findUndecidedInputs([...renamed], runs, root))),
  );
}

export function markInputs(run: Run, names: ReadonlySet<string>): Run {
  const materials = run.materials.map((input): typeof input =>
    names.has(input.name) ? { ...input, publish: "name" } : input,
  );
  return { ...run, materials };
}
