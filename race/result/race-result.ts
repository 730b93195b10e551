import type { Race, RaceLevel, RaceOutcome } from "@receipts/formats/solver/race.ts";
import type { CodedNote, NoteCode } from "../common/note.ts";
import type { UndecidedCode } from "../common/undecided.ts";
import type { CheckedEnd } from "../common/violation.ts";
import type { TableLineage } from "../database/wait-context.ts";

/**
 * The result of a race: the document `yichus.race/1`, with facts that the format does not store. Code branches on
 * those facts, never on the document's texts. `stored-result.ts` converts between the two.
 */
export type RaceResult = Omit<Race, "rules" | "levels" | "tables"> & {
  readonly rules: ResultRule[];
  readonly levels: ResultPass[];
  readonly tables: ResultTable[];
};

/** An isolation level, or one of the passes that `getPasses` returns for it. */
export type ResultPass = Omit<RaceLevel, "overlap" | "outcomes"> & {
  readonly outcomes: ResultOutcome[];
  /** The code of `undecided`. */
  readonly undecidedCode?: UndecidedCode | undefined;
  /** Those of `notes` that have a code. */
  readonly codedNotes?: readonly CodedNote[];
  readonly overlap?: Omit<ResultPass, "level" | "overlap" | "notes" | "codedNotes"> | undefined;
};

/** Its `violation` and `deadlocks` are those of the interleaving `clearest`. */
export type ResultOutcome = RaceOutcome & CheckedEnd & { readonly deadlocks?: readonly Deadlock[] };

/** A deadlock whose victim, `call`, was waiting for a row of `table`. `step` is the index of the step in which it failed. */
export type Deadlock = {
  readonly step: number;
  readonly call: number;
  readonly table: TableLineage;
};

/** A `document` may be stored. A result for a test's `message` never is, so it has bytes in hexadecimal, and marks untouched tables. */
export type ResultPurpose = "document" | "message";

/** `primaryKey` has the indexes of the key's columns. It is empty if there is none, or if it is unknown. */
type ResultTable = Race["tables"][number] & {
  readonly primaryKey: readonly number[];
  /** Set if it is known that no call has read, written or locked it. */
  readonly isUntouched?: true;
};

/** `builtIn` is absent from the user's rules. */
export type ResultRule = Race["rules"][number] & { readonly builtIn?: "serial" | "error" };

/** The default rule, serializability. `--expect` compares the names of rules, so they must not change. */
export const serialRule: ResultRule = {
  name: "it ends as if one had gone after the other",
  sql: null,
  builtIn: "serial",
};

/** The rule that is added to a result when a call fails only under concurrency. */
export const errorRule: ResultRule = {
  name: "no error occurs that no serial order produces",
  sql: null,
  builtIn: "error",
};

/** Returns the text of a level's first note with a code. */
export function findNote(level: ResultPass | undefined, code: NoteCode): string | undefined {
  return level?.codedNotes?.find((note) => note.code === code)?.message;
}
