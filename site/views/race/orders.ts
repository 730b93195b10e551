import type { Race } from "@receipts/formats/solver/race.ts";
import { type OrdersLeft, turnsAt, type WalkedTurn } from "@receipts/formats/solver/race-walk.ts";

/** The index of the transaction that moves in each turn. */
export type Choices = readonly number[];

/** Returns the turns for these choices, or undefined if a chosen transaction cannot move. */
export function turnsOf(
  race: Race,
  start: number,
  choices: Choices,
): readonly WalkedTurn[] | undefined {
  const turns: WalkedTurn[] = [];
  for (const who of choices) {
    const turn = turnsAt(race, turns.at(-1)?.next ?? start).find((it) => it.who === who);
    if (turn === undefined) return undefined;
    turns.push(turn);
  }
  return turns;
}

/** The whole orders of a level, numbered from 0: first those in which the first transaction goes first. */
export type Numbered = {
  readonly orderAt: (number: bigint) => Choices;
  /** Returns the first order that begins with these choices. */
  readonly firstWith: (choices: Choices) => bigint;
};

export function numbered(race: Race, start: number, left: readonly OrdersLeft[]): Numbered {
  const countFrom = (node: number) => left[node]?.all ?? 0n;
  return {
    orderAt: (number) => {
      const choices: number[] = [];
      let [node, before] = [start, number];
      for (let turns = turnsAt(race, node); turns.length > 0; turns = turnsAt(race, node)) {
        const turn = turns.find(({ next }) => {
          if (before < countFrom(next)) return true;
          before -= countFrom(next);
          return false;
        });
        if (turn === undefined) throw new Error(`there is no order ${number}`);
        choices.push(turn.who);
        node = turn.next;
      }
      return choices;
    },
    firstWith: (choices) => {
      let [node, number] = [start, 0n];
      for (const who of choices) {
        for (const { who: other, next } of turnsAt(race, node)) {
          if (other === who) {
            node = next;
            break;
          }
          number += countFrom(next);
        }
      }
      return number;
    },
  };
}
