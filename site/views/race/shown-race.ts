import type { Race } from "@receipts/formats/solver/race.ts";
import { type OrdersLeft, turnsAt, type WalkedTurn } from "@receipts/formats/solver/race-walk.ts";
import type { RaceStory, Watched } from "../../i18n/race-stories.ts";
import type { RaceWords } from "../../i18n/race-words.ts";
import { type Choices, type Numbered, numbered, turnsOf } from "./orders.ts";

/** A race with its texts and precomputed counts. */
export type ShownRace = {
  readonly race: Race;
  readonly words: RaceWords;
  readonly story: RaceStory;
  /** The display names of the transactions. */
  readonly names: readonly string[];
  readonly watched: readonly Watched[];
  readonly left: readonly OrdersLeft[];
  /** The address of the result on the run's page. Append a pointer to link to a value. */
  readonly document: string;
};

/** What a reader has done: chosen a level and turns, tried whole orders. */
export type RaceState = {
  /** A place in the document's list of levels. */
  readonly level: number;
  readonly choices: Choices;
  /** Whole orders of this level, by their numbers. */
  readonly tried: ReadonlySet<bigint>;
  /** Whether to show the outcomes of untried orders. */
  readonly isRevealed: boolean;
};

/** Returns the columns that are not the same in all states of the committed tables. */
export function changing({ tables, committed, contents }: Race): readonly Watched[] {
  return tables.flatMap(({ name, columns }, table) =>
    columns.flatMap((column, at) => {
      const seen = committed.map((state) =>
        JSON.stringify(contents[state[table] ?? -1]?.map((row) => row[at])),
      );
      return new Set(seen).size > 1 ? [{ column: `${name}.${column}`, label: column }] : [];
    }),
  );
}

/** What is on show at one moment. */
export type Moment = {
  readonly shown: ShownRace;
  readonly state: RaceState;
  readonly turns: readonly WalkedTurn[];
  /** Where the turns have led. */
  readonly node: number;
  /** The turns that are possible now; none at the end. */
  readonly next: readonly WalkedTurn[];
  readonly start: number;
  readonly orders: Numbered;
};

/** Returns what to draw for a state. Throws on impossible choices, which callers can detect with `turnsOf`. */
export function momentOf(shown: ShownRace, state: RaceState): Moment {
  const { race, left } = shown;
  const start = levelAt(race, state.level).start;
  const turns = turnsOf(race, start, state.choices);
  if (turns === undefined) throw new Error(`no order begins with ${state.choices.join(" ")}`);
  const node = turns.at(-1)?.next ?? start;
  const orders = numbered(race, start, left);
  return { shown, state, turns, node, next: turnsAt(race, node), start, orders };
}

export function levelAt(race: Race, at: number): Race["levels"][number] {
  const level = race.levels[at];
  if (level === undefined) throw new Error(`a race has no level ${at}`);
  return level;
}

/** Returns how many orders continue from a node, and how many of them break a rule. */
export function leftAt({ left }: ShownRace, node: number): OrdersLeft {
  const found = left[node];
  if (found === undefined) throw new Error(`a race has no node ${node}`);
  return found;
}

/** Returns how many turns the longest order has that goes on from a node. */
export function longestFrom({ race }: ShownRace, start: number): number {
  const known = new Map<number, number>();
  const from = (at: number): number => {
    const found = known.get(at);
    if (found !== undefined) return found;
    const node = race.nodes[at];
    const turns = Array.isArray(node) ? node.map(([, , , , next]) => 1 + from(next)) : [];
    const longest = Math.max(0, ...turns);
    known.set(at, longest);
    return longest;
  };
  return from(start);
}

/** Returns the best example: an order that breaks a rule, else one with a refusal, else one with a wait. */
export function clearestOrder({ race }: ShownRace, level: number): Choices {
  const { outcomes, start } = levelAt(race, level);
  const [first] = outcomes;
  if (first === undefined || first.broken.length > 0) return first?.clearest ?? [];
  const refusing = outcomes.find(({ ends }) => ends.some((end) => end !== "ok"));
  return refusing?.clearest ?? waitingOrder(race, start) ?? first.clearest;
}

/** Returns the order in which somebody waits soonest; `undefined` where nobody ever does. */
function waitingOrder(race: Race, start: number): Choices | undefined {
  const met = new Set([start]);
  const paths: { readonly node: number; readonly choices: Choices }[] = [
    { node: start, choices: [] },
  ];
  for (const { node, choices } of paths) {
    for (const { who, answers, next } of turnsAt(race, node)) {
      const path = [...choices, who];
      if (answers.every((it) => it.who !== who)) return [...path, ...firstOrder(race, next)];
      if (!met.has(next)) paths.push({ node: next, choices: path });
      met.add(next);
    }
  }
  return undefined;
}

function firstOrder(race: Race, from: number): Choices {
  const [turn] = turnsAt(race, from);
  return turn === undefined ? [] : [turn.who, ...firstOrder(race, turn.next)];
}
