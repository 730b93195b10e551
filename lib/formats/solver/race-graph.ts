import type { Race, RaceEnd, RaceLevel, RaceResponse, RaceStatement, RaceValue } from "./race.ts";

/**
 * The number of interleavings that continue from a node of a race result's graph. Each path through the graph is one
 * interleaving.
 */
export type InterleavingCounts = {
  readonly total: bigint;
  /** The number of interleavings that end with a broken rule, or with a transaction that waits forever. */
  readonly broken: bigint;
};

/** Counts, for each node, the interleavings that continue from it. */
export function countInterleavings({ nodes }: Pick<Race, "nodes">): readonly InterleavingCounts[] {
  const counts: InterleavingCounts[] = [];
  for (const node of nodes) {
    if (!Array.isArray(node)) {
      counts.push({ total: 1n, broken: isBroken(node) ? 1n : 0n });
      continue;
    }
    let [total, broken] = [0n, 0n];
    for (const [, , , , next] of node) {
      // Each node is listed after its successors.
      const successor = getOrThrow(counts, next);
      total += successor.total;
      broken += successor.broken;
    }
    counts.push({ total, broken });
  }
  return counts;
}

/** Returns whether an interleaving ends with a broken rule or a transaction that waits forever. */
export function isBroken({ broken, ends }: RaceEnd): boolean {
  return broken.length > 0 || ends.includes("waits");
}

/**
 * Returns the passes (explorations) of an isolation level: the main pass and, if present, the second pass, in which
 * autocommit writes overlap. A pass has the same shape as a level.
 */
export function getPasses(level: RaceLevel): readonly RaceLevel[] {
  return level.overlap === undefined ? [level] : [level, { level: level.level, ...level.overlap }];
}

/** A step of an interleaving, with its indexes into the result's lists replaced by the values that they refer to. */
export type ResolvedStep = {
  /** The index of the transaction that takes the step. */
  readonly participantIndex: number;
  readonly statement: RaceStatement;
  readonly responses: readonly {
    readonly participantIndex: number;
    readonly response: RaceResponse;
  }[];
  /** Whether the statement is waiting for a lock and therefore has no response yet. */
  readonly isWaiting: boolean;
  /** The contents of the tables after the step, as seen by a connection outside the race. */
  readonly committed: readonly CommittedTable[];
  readonly nextNode: number;
};

export type CommittedTable = {
  readonly name: string;
  readonly columns: readonly string[];
  readonly rows: readonly (readonly RaceValue[])[];
};

/** Returns the steps that are possible at a node, or none at a terminal node. */
export function getOutgoingSteps(race: Race, node: number): readonly ResolvedStep[] {
  const steps = getOrThrow(race.nodes, node);
  if (!Array.isArray(steps)) return [];
  return steps.map(([participantIndex, statementIndex, responsesIndex, stateIndex, nextNode]) => {
    const responses = getOrThrow(race.answers, responsesIndex).map(
      ([responderIndex, response]) => ({
        participantIndex: responderIndex,
        response,
      }),
    );
    return {
      participantIndex,
      statement: getOrThrow(race.statements, statementIndex),
      responses,
      isWaiting: !responses.some((item) => item.participantIndex === participantIndex),
      committed: getCommittedTables(race, stateIndex),
      nextNode,
    };
  });
}

/** Returns the contents of all tables in the state with the given index into `race.committed`. */
export function getCommittedTables(race: Race, state: number): readonly CommittedTable[] {
  const contents = getOrThrow(race.committed, state);
  return race.tables.map((table, index) => ({
    ...table,
    rows: getOrThrow(race.contents, getOrThrow(contents, index)),
  }));
}

/**
 * Returns the steps of an interleaving, which is given as the transaction index of each step. Throws if a transaction
 * cannot take its step.
 */
export function walkInterleaving(
  race: Race,
  start: number,
  interleaving: readonly number[],
): readonly ResolvedStep[] {
  const steps: ResolvedStep[] = [];
  let node = start;
  for (const participantIndex of interleaving) {
    const step = getOutgoingSteps(race, node).find(
      (item) => item.participantIndex === participantIndex,
    );
    if (step === undefined) {
      throw new Error(
        `${race.transactions[participantIndex]} can't go after ${steps.length} turns`,
      );
    }
    steps.push(step);
    node = step.nextNode;
  }
  return steps;
}

function getOrThrow<Item>(list: readonly Item[], index: number): Item {
  const item = list[index];
  if (item === undefined) throw new Error(`the document has nothing at ${index}`);
  return item;
}
