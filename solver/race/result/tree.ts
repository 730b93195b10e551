import type {
  RaceEnd,
  RaceLevel,
  RaceResponse,
  RaceStatement,
  RaceValue,
} from "@receipts/formats/solver/race.ts";
import type { Note } from "../common/note.ts";
import type { UndecidedReason } from "../common/undecided.ts";

/** The rows of a table, sorted. */
type TableContents = readonly (readonly RaceValue[])[];

/** The committed rows of every table, as another connection would read them, in the order of the race's tables. */
export type CommittedState = readonly TableContents[];

/** One executed step. Transactions are identified by their indexes. */
type TreeStep = {
  readonly participantIndex: number;
  readonly statement: RaceStatement;
  /**
   * The responses that arrived in this step, each with the index of its participant. A statement that waits for a lock
   * has none, and one that unblocks other statements leads to several.
   */
  readonly responses: readonly (readonly [number, RaceResponse])[];
  readonly committed: CommittedState;
};

/** The steps that are possible in a state, each with the node that follows. A final state has none. */
export type RaceNode = {
  readonly steps: readonly { readonly step: TreeStep; readonly next: RaceNode }[];
  readonly end: RaceEnd | undefined;
};

/** The result of one exploration pass. */
export type PassResult = {
  readonly root: RaceNode;
  /** Why the tree is incomplete; `undefined` when it is complete. */
  readonly undecided: UndecidedReason | undefined;
  readonly preemptions?: number | undefined;
};

/** The result of exploring one isolation level. */
export type LevelResult = PassResult & {
  readonly level: RaceLevel["level"];
  /** The result of the second pass, in which autocommit writes may overlap. */
  readonly overlap?: PassResult | undefined;
  readonly notes?: readonly Note[] | undefined;
};
