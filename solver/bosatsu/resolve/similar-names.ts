import { editDistance } from "@receipts/formats/text/edit-distance.ts";

/** The maximum number of suggestions in a message. */
const suggestionsMax = 3;

/** The distance between names that differ only in case, which is less than any other edit. */
const caseOnlyDistance = 0.5;

/**
 * Returns the candidates nearest to `name`, best first, without duplicates. A candidate is near if at most a third of
 * the letters must change (one for short names, none for a single letter), or if it differs only in case. Ties are in
 * code-unit order.
 */
export function findSimilarNames(name: string, candidates: Iterable<string>): readonly string[] {
  const limit = name.length === 1 ? caseOnlyDistance : Math.max(1, Math.floor(name.length / 3));
  const matches: { readonly candidate: string; readonly distance: number }[] = [];
  for (const candidate of new Set(candidates)) {
    if (candidate === name) continue;
    const distance = getCaseDistance(name, candidate) ?? editDistance(name, candidate, { limit });
    if (distance <= limit) matches.push({ candidate, distance });
  }
  return matches
    .sort((left, right) => left.distance - right.distance || compareCodeUnits(left, right))
    .slice(0, suggestionsMax)
    .map(({ candidate }) => candidate);
}

function getCaseDistance(left: string, right: string): number | undefined {
  return left.toLowerCase() === right.toLowerCase() ? caseOnlyDistance : undefined;
}

function compareCodeUnits(
  left: { readonly candidate: string },
  right: { readonly candidate: string },
) {
  if (left.candidate === right.candidate) return 0;
  return left.candidate < right.candidate ? -1 : 1;
}
