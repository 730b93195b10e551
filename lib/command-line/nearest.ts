/** Returns the name that a misspelt word was probably meant to be, if one is close enough. */
export function nearest(word: string, names: readonly string[]): string | undefined {
  const [closest] = names
    .map((name) => ({ name, changes: changesBetween(word, name) }))
    .filter(({ name, changes }) => changes <= Math.max(1, name.length / 3))
    .sort((one, other) => one.changes - other.changes);
  return closest?.name;
}

/** Returns the Levenshtein distance of two words. */
function changesBetween(one: string, other: string): number {
  let above = Array.from({ length: other.length + 1 }, (_, at) => at);
  for (const [row, letter] of [...one].entries()) {
    const line = [row + 1];
    for (const [at, otherLetter] of [...other].entries()) {
      const changed = (above[at] ?? 0) + (letter === otherLetter ? 0 : 1);
      line.push(Math.min(changed, (above[at + 1] ?? 0) + 1, (line[at] ?? 0) + 1));
    }
    above = line;
  }
  return above[other.length] ?? 0;
}
