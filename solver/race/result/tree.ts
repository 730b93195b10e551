import type {
  RaceEnd,
  RaceLevel,
  RaceResponse,
  RaceStatement,
  RaceValue,
} from "@receipts/formats/solver/race.ts";
import type { UndecidedReason } from "../undecided.ts";

/** The rows of a table, sorted. */
type TableContents = readonly (readonly RaceValue[])[];

/** The committed rows of every table, as another connection would read them, in the order of the race's tables. */
export type CommittedState = readonly TableContents[];

/** One executed step. Transactions are identified by their indexes. */
type TreeStep = {
  readonly participantIndex: number;
  readonly statement: RaceStatement;
  /**
   * The responses with their participant indexes. There are none if the statement waits, and several if it unblocks
   * others.
   */
  readonly answers: readonly (readonly [number, RaceResponse])[];
  readonly committed: CommittedState;
};

/** The steps that are possible in a state, each with the node that follows. A final state has none. */
export type RaceNode = {
  readonly steps: readonly { readonly step: TreeStep; readonly next: RaceNode }[];
  readonly end: RaceEnd | undefined;
};

/** What one exploration found. */
export type PassResult = {
  readonly root: RaceNode;
  /** Why the tree is incomplete; `undefined` when it is complete. */
  readonly undecided: UndecidedReason | undefined;
  readonly preemptions?: number | undefined;
};

/** What was found at one isolation level. */
export type LevelResult = PassResult & {
  readonly level: RaceLevel["level"];
  readonly overlap?: PassResult | undefined;
  readonly notes?: readonly string[] | undefined;
};
