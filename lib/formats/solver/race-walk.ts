import type { Race, RaceEnd, RaceLevel, RaceResponse, RaceStatement, RaceValue } from "./race.ts";

/** The number of interleavings that continue from a node. */
export type InterleavingCounts = {
  readonly all: bigint;
  /** Those that end with a broken rule, or with a transaction that waits forever. */
  readonly broken: bigint;
};

/** Counts, for each node, the interleavings that continue from it. */
export function countInterleavings({ nodes }: Pick<Race, "nodes">): readonly InterleavingCounts[] {
  const counts: InterleavingCounts[] = [];
  for (const node of nodes) {
    if (!Array.isArray(node)) {
      counts.push({ all: 1n, broken: isBroken(node) ? 1n : 0n });
      continue;
    }
    let [all, broken] = [0n, 0n];
    for (const [, , , , next] of node) {
      // Each node is listed after its successors.
      const successor = getOrThrow(counts, next);
      all += successor.all;
      broken += successor.broken;
    }
    counts.push({ all, broken });
  }
  return counts;
}

/** Returns whether an interleaving ends with a broken rule or a transaction that waits forever. */
export function isBroken({ broken, ends }: RaceEnd): boolean {
  return broken.length > 0 || ends.includes("waits");
}

/** Returns a level's passes: its main exploration and, if present, the one with overlapping autocommit writes. */
export function getPasses(level: RaceLevel): readonly RaceLevel[] {
  return level.overlap === undefined ? [level] : [level, { level: level.level, ...level.overlap }];
}

/** A step with its indexes resolved. */
export type ResolvedStep = {
  /** The index of the transaction. */
  readonly who: number;
  readonly statement: RaceStatement;
  readonly answers: readonly { readonly who: number; readonly answer: RaceResponse }[];
  /** Whether the statement waits for a lock, and has no response yet. */
  readonly waits: boolean;
  /** The tables after the step, as an outside connection reads them. */
  readonly committed: readonly CommittedTable[];
  readonly next: number;
};

export type CommittedTable = {
  readonly name: string;
  readonly columns: readonly string[];
  readonly rows: readonly (readonly RaceValue[])[];
};

/** Returns the steps that are possible at a node, or none at a terminal node. */
export function getStepsAt(race: Race, node: number): readonly ResolvedStep[] {
  const steps = getOrThrow(race.nodes, node);
  if (!Array.isArray(steps)) return [];
  return steps.map(([participantIndex, statement, answers, committed, next]) => {
    const replies = getOrThrow(race.answers, answers).map(([responder, answer]) => ({
      who: responder,
      answer,
    }));
    return {
      who: participantIndex,
      statement: getOrThrow(race.statements, statement),
      answers: replies,
      waits: !replies.some((item) => item.who === participantIndex),
      committed: getCommittedTables(race, committed),
      next,
    };
  });
}

/** Returns all tables in one of the states that the document lists. */
export function getCommittedTables(race: Race, state: number): readonly CommittedTable[] {
  const contents = getOrThrow(race.committed, state);
  return race.tables.map((table, index) => ({
    ...table,
    rows: getOrThrow(race.contents, getOrThrow(contents, index)),
  }));
}

/** Returns the steps of an interleaving, given as transaction indexes. Throws if a transaction cannot take its step. */
export function walkInterleaving(
  race: Race,
  start: number,
  interleaving: readonly number[],
): readonly ResolvedStep[] {
  const steps: ResolvedStep[] = [];
  let node = start;
  for (const participantIndex of interleaving) {
    const step = getStepsAt(race, node).find((item) => item.who === participantIndex);
    if (step === undefined) {
      throw new Error(
        `${race.transactions[participantIndex]} can't go after ${steps.length} turns`,
      );
    }
    steps.push(step);
    node = step.next;
  }
  return steps;
}

function getOrThrow<Item>(list: readonly Item[], index: number): Item {
  const item = list[index];
  if (item === undefined) throw new Error(`the document has nothing at ${index}`);
  return item;
}
