import type { Race, RaceAnswer, RaceEnd, RaceLevel, RaceStatement, RaceValue } from "./race.ts";

/** How many orders go on from a node. */
export type OrdersLeft = {
  readonly all: bigint;
  /** Those that end with a rule broken, or with somebody who waits for ever. */
  readonly broken: bigint;
};

/** Counts, for each node, the orders that go on from it. */
export function ordersLeft({ nodes }: Pick<Race, "nodes">): readonly OrdersLeft[] {
  const left: OrdersLeft[] = [];
  for (const node of nodes) {
    if (!Array.isArray(node)) {
      left.push({ all: 1n, broken: isBroken(node) ? 1n : 0n });
      continue;
    }
    let [all, broken] = [0n, 0n];
    for (const [, , , , next] of node) {
      // Each node is listed after its successors.
      const on = at(left, next);
      all += on.all;
      broken += on.broken;
    }
    left.push({ all, broken });
  }
  return left;
}

/** Returns whether an order ends with a broken rule or a transaction that waits forever. */
export function isBroken({ broken, ends }: RaceEnd): boolean {
  return broken.length > 0 || ends.includes("waits");
}

/** Returns a level's explorations: its own, and the one with overlapping autocommit writes if it has that. */
export function passesOf(level: RaceLevel): readonly RaceLevel[] {
  return level.overlap === undefined ? [level] : [level, { level: level.level, ...level.overlap }];
}

/** A turn with its indexes resolved. */
export type WalkedTurn = {
  /** The index of the transaction. */
  readonly who: number;
  readonly statement: RaceStatement;
  readonly answers: readonly { readonly who: number; readonly answer: RaceAnswer }[];
  /** Whether it waits for a lock, and has no answer yet. */
  readonly waits: boolean;
  /** The tables after it, as a connection outside reads them. */
  readonly committed: readonly CommittedTable[];
  readonly next: number;
};

export type CommittedTable = {
  readonly name: string;
  readonly columns: readonly string[];
  readonly rows: readonly (readonly RaceValue[])[];
};

/** Returns the turns that are possible at a node; none at an end. */
export function turnsAt(race: Race, node: number): readonly WalkedTurn[] {
  const turns = at(race.nodes, node);
  if (!Array.isArray(turns)) return [];
  return turns.map(([who, statement, answers, committed, next]) => {
    const replies = at(race.answers, answers).map(([whose, answer]) => ({ who: whose, answer }));
    return {
      who,
      statement: at(race.statements, statement),
      answers: replies,
      waits: !replies.some((one) => one.who === who),
      committed: committedTables(race, committed),
      next,
    };
  });
}

/** Returns all tables in one of the states that the document lists. */
export function committedTables(race: Race, state: number): readonly CommittedTable[] {
  const contents = at(race.committed, state);
  return race.tables.map((table, n) => ({ ...table, rows: at(race.contents, at(contents, n)) }));
}

/** Returns the turns that transactions take when they go in this order. Throws when one of them can't go. */
export function walk(race: Race, start: number, order: readonly number[]): readonly WalkedTurn[] {
  const turns: WalkedTurn[] = [];
  let node = start;
  for (const who of order) {
    const turn = turnsAt(race, node).find((one) => one.who === who);
    if (turn === undefined) {
      throw new Error(`${race.transactions[who]} can't go after ${turns.length} turns`);
    }
    turns.push(turn);
    node = turn.next;
  }
  return turns;
}

function at<Item>(list: readonly Item[], place: number): Item {
  const item = list[place];
  if (item === undefined) throw new Error(`the document has nothing at ${place}`);
  return item;
}
