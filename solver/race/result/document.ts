import type { Race, RaceStep } from "@receipts/formats/solver/race.ts";
import { getNoteText } from "../common/note.ts";
import { summarizeOutcomes } from "./outcomes.ts";
import type { RaceResult } from "./race-result.ts";
import type { CommittedState, LevelResult, PassResult, RaceNode } from "./tree.ts";

/** The fields of a result that do not depend on the interleavings. */
export type RaceHead = Pick<RaceResult, "source" | "title" | "transactions" | "rules" | "tables">;

/**
 * Builds the result document. Indexes are assigned during a walk of the finished trees, so the document does not
 * depend on the order in which the interleavings were found. In its JSON keys, `orders` counts interleavings, `broken`
 * counts the failing ones, and `answers` are the server's responses.
 */
export function buildRaceDocument(
  { source, title, transactions, rules, tables }: RaceHead,
  initial: CommittedState,
  levelResults: readonly LevelResult[],
): RaceResult {
  const statements = createInternTable<Race["statements"][number]>();
  const answers = createInternTable<Race["answers"][number]>();
  const contents = createInternTable<Race["contents"][number]>();
  const committed = createInternTable<Race["committed"][number]>();
  const nodes = createInternTable<Race["nodes"][number]>();
  const nodeIndexes = new Map<RaceNode, number>();
  const internRows = memoize((rows: CommittedState[number]) =>
    contents.intern(rows.map((row) => [...row])),
  );
  const internState = memoize((state: CommittedState) => committed.intern(state.map(internRows)));
  const internNode = (node: RaceNode): number => {
    const cached = nodeIndexes.get(node);
    if (cached !== undefined) return cached;
    const steps = node.steps.map(({ step, next }): RaceStep => {
      const stepResponses = step.responses.map(
        ([participantIndex, response]): [number, typeof response] => [participantIndex, response],
      );
      return [
        step.participantIndex,
        statements.intern(step.statement),
        answers.intern(stepResponses),
        internState(step.committed),
        internNode(next),
      ];
    });
    const index = nodes.intern(node.end ?? steps);
    nodeIndexes.set(node, index);
    return index;
  };
  const start = internState(initial);
  const buildPass = ({ root, undecided, preemptions }: PassResult) => {
    const rootIndex = internNode(root);
    const summary = summarizeOutcomes({ nodes: nodes.items, answers: answers.items }, rootIndex);
    const isDecided = undecided === undefined;
    return {
      orders: isDecided ? String(summary.orders) : null,
      broken: isDecided ? String(summary.broken) : null,
      undecided: undecided?.message ?? null,
      undecidedCode: undecided?.code,
      ...(preemptions === undefined ? {} : { preemptions }),
      outcomes: summary.outcomes.map(({ orders, ...outcome }) => ({
        ...outcome,
        orders: isDecided ? String(orders) : null,
      })),
      start: rootIndex,
    };
  };
  const levels = levelResults.map(({ level, overlap, notes = [], ...pass }) => ({
    level,
    ...buildPass(pass),
    ...(overlap === undefined ? {} : { overlap: buildPass(overlap) }),
    ...(notes.length === 0 ? {} : { notes: notes.map(getNoteText) }),
    codedNotes: notes.filter((note) => typeof note !== "string"),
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

/** Creates a list that stores equal items once. `intern` returns an item's index. */
function createInternTable<Item>(): {
  readonly items: Item[];
  readonly intern: (item: Item) => number;
} {
  const items: Item[] = [];
  const indexes = new Map<string, number>();
  return {
    items,
    intern: (item) => {
      const text = JSON.stringify(item);
      const cached = indexes.get(text);
      if (cached !== undefined) return cached;
      indexes.set(text, items.length);
      return items.push(item) - 1;
    },
  };
}

/**
 * Memoizes a function by the identity of its argument. That is effective because most steps leave most tables
 * unchanged.
 */
function memoize<Key>(compute: (key: Key) => number): (key: Key) => number {
  const cached = new Map<Key, number>();
  return (key) => {
    const index = cached.get(key) ?? compute(key);
    cached.set(key, index);
    return index;
  };
}
