import type { Race } from "@receipts/formats/solver/race.ts";
import { getPasses } from "@receipts/formats/solver/race-graph.ts";

/** The board has a lane for each transaction. `Race` refuses more. */
const lanesMax = 6;

/** Returns the reason why a board would misstate a race or cannot show it, if there is one. */
export function findBoardObstacle({ levels, transactions }: Race): string | undefined {
  if (transactions.length > lanesMax)
    return `the race has ${transactions.length} transactions, and the board has room for ${lanesMax}`;
  for (const level of levels) {
    // A result has a pass with a pause only if that pass fails the race.
    const pause = /^only one (pause .*) was tried/.exec(level.overlap?.undecided ?? "")?.[1];
    if (pause !== undefined)
      return `at ${level.level}, the race fails only with a ${pause}, which the board does not show`;
    if (getPasses(level).some(({ orders }) => orders === null))
      return `the search at ${level.level} is incomplete, so the board would lack interleavings`;
    if (level.broken === "0" && (level.overlap?.broken ?? "0") !== "0")
      return `at ${level.level}, the race fails only if statements overlap, which the board does not show`;
  }
  return undefined;
}

/** Lists the notes that qualify a race's verdicts, each once. With several levels, a note names those that have it. */
export function listRaceNotes({ levels }: Race): readonly string[] {
  return [...new Set(levels.flatMap(({ notes = [] }) => notes))].map((note) => {
    const names = levels.filter(({ notes }) => notes?.includes(note)).map(({ level }) => level);
    return names.length === levels.length ? note : `${names.join(", ")}: ${note}`;
  });
}
