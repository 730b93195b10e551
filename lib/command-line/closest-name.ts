/** Returns the entry of `names` that is closest to a misspelled word, or undefined if none is close enough. */
export function findClosestName(word: string, names: readonly string[]): string | undefined {
  const [closest] = names
    .map((name) => ({ name, distance: editDistance(word, name) }))
    .filter(({ name, distance }) => distance <= Math.max(1, name.length / 3))
    .sort((one, other) => one.distance - other.distance);
  return closest?.name;
}

/** Returns the Levenshtein distance between two words. Unlike in Bosatsu's suggestions, a swap counts as two edits. */
function editDistance(one: string, other: string): number {
  let previousRow = Array.from({ length: other.length + 1 }, (_, column) => column);
  for (const [row, letter] of [...one].entries()) {
    const currentRow = [row + 1];
    for (const [column, otherLetter] of [...other].entries()) {
      const substitutionCost = (previousRow[column] ?? 0) + (letter === otherLetter ? 0 : 1);
      currentRow.push(
        Math.min(
          substitutionCost,
          (previousRow[column + 1] ?? 0) + 1,
          (currentRow[column] ?? 0) + 1,
        ),
      );
    }
    previousRow = currentRow;
  }
  return previousRow[other.length] ?? 0;
}
