import { isDeepStrictEqual } from "node:util";
import type { Manifest, Run } from "@receipts/formats/engine/manifest.ts";

/** Two branches changed one run in incompatible ways. */
export class RunConflictError extends Error {}

/**
 * Merges two manifests run by run and field by field. Digests, sizes and tool versions never conflict, because
 * `accept` measures them again. Without a `base`, every run of either side is kept. Throws `RunConflictError`.
 */
export function mergeManifests(
  base: Manifest | undefined,
  ours: Manifest,
  theirs: Manifest,
): Manifest {
  const byId = (side: Manifest | undefined) => new Map(side?.runs.map((run) => [run.id, run]));
  const [original, left, right] = [byId(base), byId(ours), byId(theirs)];
  const runs = mergeOrder([...left.keys()], [...right.keys()]).flatMap(
    (id) => mergeRun(original.get(id), left.get(id), right.get(id)) ?? [],
  );
  // A file stays withheld unless a branch published it.
  const withheld = [...new Set([ours, theirs].flatMap((side) => side.withheld ?? []))].filter(
    (name) =>
      !base?.withheld?.includes(name) ||
      [ours, theirs].every((side) => side.withheld?.includes(name)),
  );
  return { schema: ours.schema, runs, ...(withheld.length > 0 && { withheld: withheld.sort() }) };
}

/** Keeps each new run of the other branch before its successor there: `a c` and `a b c d` give `a b c d`. */
function mergeOrder(ours: readonly string[], theirs: readonly string[]): readonly string[] {
  const ids = [...ours];
  let place = ids.length;
  for (const id of theirs.toReversed()) {
    if (ids.includes(id)) place = ids.indexOf(id);
    else ids.splice(place, 0, id);
  }
  return ids;
}

function mergeRun(
  base: Run | undefined,
  ours: Run | undefined,
  theirs: Run | undefined,
): Run | undefined {
  if (ours !== undefined && theirs !== undefined) return mergeFields(base, ours, theirs);
  const remaining = ours ?? theirs;
  if (base === undefined || remaining === undefined) return remaining;
  if (serializeDeclared(remaining) === serializeDeclared(base)) return undefined;
  throw new RunConflictError(`one branch removed ${remaining.id}, and the other changed it`);
}

function mergeFields(base: Run | undefined, ours: Run, theirs: Run): Run {
  const merged = { ...ours };
  for (const key of Object.keys({ ...ours, ...theirs }) as (keyof Run)[]) {
    const original = base?.[key];
    if (ours.observed && theirs.observed && isDiscovered(key)) {
      Object.assign(merged, {
        [key]: mergeLists(key, [base?.[key], ours[key], theirs[key]], ours.id),
      });
      continue;
    }
    const isOursUnchanged = isDeepStrictEqual(ours[key], original);
    const [before, left, right] = [original, ours[key], theirs[key]].map(serializeDeclared);
    if (left !== right && left !== before && right !== before) {
      throw new RunConflictError(`both branches changed "${key}" of ${ours.id}`);
    }
    if (isOursUnchanged || (left === before && right !== before)) {
      Object.assign(merged, { [key]: theirs[key] });
    }
  }
  return merged;
}

/** The lists of an observed run that `accept` extends. */
const discovered = [
  "materials",
  "products",
  "globs",
  "directories",
  "absent",
  "dependencies",
  "temporary",
  "unread",
] as const;

type Entry = string | { readonly name: string };

function isDiscovered(key: keyof Run): key is (typeof discovered)[number] {
  return discovered.some((each) => each === key);
}

/** Merges a list entry by entry. An entry stays unless a branch removed it and the other left it unchanged. */
function mergeLists(
  key: string,
  sides: readonly (readonly Entry[] | undefined)[],
  id: string,
): readonly Entry[] {
  const getName = (entry: Entry) => (typeof entry === "string" ? entry : entry.name);
  const [, ours = [], theirs = []] = sides;
  return [...new Set([...ours, ...theirs].map(getName))].sort().flatMap((name) => {
    const versions = sides.map((side) => side?.find((entry) => getName(entry) === name));
    const [before, left, right] = versions.map(serializeDeclared);
    if (left !== right && left !== before && right !== before) {
      throw new RunConflictError(`both branches changed ${name} in "${key}" of ${id}`);
    }
    return (left === before ? versions[2] : versions[1]) ?? [];
  });
}

const measured = new Set(["digest", "bytes", "version", "from"]);

/** Serializes what the author declared, without the values that `accept` measures. */
function serializeDeclared(value: unknown): string | undefined {
  return JSON.stringify(value, (key, each) => (measured.has(key) ? undefined : each));
}
