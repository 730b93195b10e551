import type { FailedAssumptions } from "../common/assumptions.ts";
import type { Violation } from "../common/violation.ts";
import type { RaceDatabaseState } from "../scheduler/database-state.ts";
import type { RaceCall } from "../scheduler/participant.ts";
import { type CodeHistory, createCodeHistory } from "./one-step-notes.ts";
import type { LevelOptions } from "./options.ts";
import { createRowKnowledge, type RowKnowledge } from "./row-dependence.ts";

/** The search of one isolation level, with the state that its passes share. A pass is one exploration of the interleavings. */
export type LevelSearch = {
  readonly dbState: RaceDatabaseState;
  /** The names of the calls. */
  readonly names: readonly string[];
  readonly calls: readonly RaceCall[];
  readonly options: LevelOptions;
  runs: number;
  /** The assumptions that the current pass does not make. */
  readonly failed: FailedAssumptions;
  readonly rows: RowKnowledge;
  readonly behavior: CallBehavior;
  readonly code: CodeHistory;
  readonly violations: ViolationHistory;
  readonly notes: Set<string>;
  readonly stuckReasons: Set<string>;
};

/** What the calls have done in any run so far. It decides which further passes the level gets. */
type CallBehavior = {
  /** Whether a statement may have written in autocommit mode. */
  hasAutocommit: boolean;
  /** Whether the commit of such a statement was a step of its own. */
  hasSplitAutocommit: boolean;
  /** Whether a statement, or code that it has run, may have read `now()`. */
  readsStartTime: boolean;
  /** The keys of the statements that have waited for a row, in a call that may read its transaction ID. */
  readonly overtakable: Set<string>;
  /** What the statements that may change the catalog have defined. */
  readonly definitions: Set<"temporary function" | "other">;
};

/** What is known about failed runs. It outlasts the graph, which a pass discards when it starts again. */
type ViolationHistory = {
  /** Whether a run of the current pass has broken a rule. */
  hasBrokenRun: boolean;
  /** Whether a run since the last restart has a violation that a polling loop, found later, would not rule out. */
  isCertain: boolean;
  /** Whether a rule was broken in an interleaving that revealed a polling loop. The graph has no such interleaving. */
  isBrokenByPolling: boolean;
  /** Whether `onViolation` was called. */
  isReported: boolean;
  /** Set once a failure has not recurred, even in a pass that was discarded. */
  doubt?: Violation["doubt"];
};

export function createSearch(
  dbState: RaceDatabaseState,
  calls: readonly RaceCall[],
  options: LevelOptions,
): LevelSearch {
  const { replay, ignoredOrders = [] } = dbState.mode;
  const { reduction, outsideDependence, meetings, splitsId, splitsFunctions } = options;
  const mustRunAll =
    reduction === "none" ||
    outsideDependence === "known" ||
    meetings ||
    splitsId ||
    splitsFunctions ||
    replay;
  return {
    dbState,
    calls,
    names: calls.map(({ name }) => name),
    options,
    runs: 0,
    failed: new Set(mustRunAll ? ["tablesIndependent"] : []),
    rows: createRowKnowledge(ignoredOrders.includes("rows"), reduction !== "tables"),
    behavior: {
      hasAutocommit: false,
      hasSplitAutocommit: false,
      readsStartTime: false,
      overtakable: new Set(),
      definitions: new Set(),
    },
    code: createCodeHistory(),
    violations: {
      hasBrokenRun: false,
      isCertain: false,
      isBrokenByPolling: false,
      isReported: false,
    },
    notes: new Set(),
    stuckReasons: new Set(),
  };
}
