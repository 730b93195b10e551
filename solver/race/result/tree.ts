import type {
  RaceAnswer,
  RaceEnd,
  RaceLevel,
  RaceStatement,
  RaceValue,
} from "@receipts/formats/solver/race.ts";

/** What a table holds, sorted. */
type Contents = readonly (readonly RaceValue[])[];

/** Every table as a connection outside reads it, in the order of the race's tables. */
export type Committed = readonly Contents[];

/** One turn as it was taken. Transactions are named by their places. */
type Turn = {
  readonly who: number;
  readonly statement: RaceStatement;
  /** Answers by side: none if the statement waits, several if it unblocks others. */
  readonly answers: readonly (readonly [number, RaceAnswer])[];
  readonly committed: Committed;
};

/** The turns that are possible at a moment, each with what follows; at an end there are none. */
export type RaceNode = {
  readonly turns: readonly { readonly turn: Turn; readonly next: RaceNode }[];
  readonly end: RaceEnd | undefined;
};

/** What one exploration found. */
export type PassFound = {
  readonly root: RaceNode;
  /** Why the tree is incomplete; `undefined` when it is complete. */
  readonly undecided: string | undefined;
  readonly preemptions?: number | undefined;
};

/** What was found at one isolation level. */
export type LevelFound = PassFound & {
  readonly level: RaceLevel["level"];
  readonly overlap?: PassFound | undefined;
  readonly notes?: readonly string[] | undefined;
};
