import type { Race, RaceTurn } from "@receipts/formats/solver/race.ts";
import { outcomesOf } from "./outcomes.ts";
import type { Committed, LevelFound, PassFound, RaceNode } from "./tree.ts";

/** The fields of a result that do not depend on the orders. */
export type RaceHead = Pick<Race, "source" | "title" | "transactions" | "rules" | "tables">;

/**
 * Builds the result. It numbers everything in a walk of the finished trees, so the document does not depend on
 * how the orders were found.
 */
export function raceDocument(
  { source, title, transactions, rules, tables }: RaceHead,
  initial: Committed,
  found: readonly LevelFound[],
): Race {
  const statements = listOnce<Race["statements"][number]>();
  const answers = listOnce<Race["answers"][number]>();
  const contents = listOnce<Race["contents"][number]>();
  const committed = listOnce<Race["committed"][number]>();
  const nodes = listOnce<Race["nodes"][number]>();
  const placed = new Map<RaceNode, number>();
  const placeRows = once((rows: Committed[number]) => contents.place(rows.map((row) => [...row])));
  const placeState = once((state: Committed) => committed.place(state.map(placeRows)));
  const placeNode = (node: RaceNode): number => {
    const known = placed.get(node);
    if (known !== undefined) return known;
    const turns = node.turns.map(({ turn, next }): RaceTurn => {
      const told = turn.answers.map(([who, answer]): [number, typeof answer] => [who, answer]);
      return [
        turn.who,
        statements.place(turn.statement),
        answers.place(told),
        placeState(turn.committed),
        placeNode(next),
      ];
    });
    const place = nodes.place(node.end ?? turns);
    placed.set(node, place);
    return place;
  };
  const start = placeState(initial);
  const passOf = ({ root, undecided, preemptions }: PassFound) => {
    const from = placeNode(root);
    const ended = outcomesOf({ nodes: nodes.items, answers: answers.items }, from);
    const isDecided = undecided === undefined;
    return {
      orders: isDecided ? String(ended.orders) : null,
      broken: isDecided ? String(ended.broken) : null,
      undecided: undecided ?? null,
      ...(preemptions === undefined ? {} : { preemptions }),
      outcomes: ended.outcomes.map(({ orders, ...outcome }) => ({
        ...outcome,
        orders: isDecided ? String(orders) : null,
      })),
      start: from,
    };
  };
  const levels = found.map(({ level, overlap, notes = [], ...pass }) => ({
    level,
    ...passOf(pass),
    ...(overlap === undefined ? {} : { overlap: passOf(overlap) }),
    ...(notes.length === 0 ? {} : { notes: [...notes] }),
  }));
  return {
    schema: "yichus.race/1",
    source,
    title,
    transactions,
    rules,
    levels,
    tables,
    contents: contents.items,
    committed: committed.items,
    initial: start,
    statements: statements.items,
    answers: answers.items,
    nodes: nodes.items,
  };
}

/** Returns a list that stores equal items once. */
function listOnce<Item>(): { readonly items: Item[]; readonly place: (item: Item) => number } {
  const items: Item[] = [];
  const places = new Map<string, number>();
  return {
    items,
    place: (item) => {
      const text = JSON.stringify(item);
      const known = places.get(text);
      if (known !== undefined) return known;
      places.set(text, items.length);
      return items.push(item) - 1;
    },
  };
}

/** Memoizes a function by the identity of its argument: most turns leave most tables as they are. */
function once<Key>(find: (key: Key) => number): (key: Key) => number {
  const known = new Map<Key, number>();
  return (key) => {
    const place = known.get(key) ?? find(key);
    known.set(key, place);
    return place;
  };
}
