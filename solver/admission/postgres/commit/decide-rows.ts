import { quoteInput } from "@receipts/formats/text/quote-input.ts";
import type { Int } from "../../../bosatsu/evaluate/int.ts";
import { watchDict } from "../../../bosatsu/evaluate/native-dict.ts";
import { findSimilarNames } from "../../../bosatsu/resolve/similar-names.ts";
import type { Value } from "../../../bosatsu/tree/value.ts";
import { createSourceError } from "../../../program/input-error.ts";
import { type AdmissionMode, decide } from "../../decide/decide.ts";
import type { BlockingReason } from "../../decide/question.ts";
import { type BatchDecision, indexKeys } from "../../decide-batch.ts";
import type { BalanceView } from "../../program/balances.ts";
import { createProblemBuilderFromBalances, type StartState } from "../../program/build-problem.ts";
import { listKeyParts } from "../../program/legs.ts";
import type { AdmissionProgram } from "../../program/program.ts";
import { getDefaultBalance } from "../../program/sparse-problem.ts";
import { blockDeclinedOperations } from "../../replay/declined-operations.ts";
import type { ReplayMode } from "../../replay/orders.ts";
import { replayDecision } from "../../replay/replay.ts";
import type { QueryRows } from "../session.ts";
import type { BatchEntry, TableModel } from "./model.ts";
import { applyRowRules, type InputFailures } from "./row-rules.ts";
import type { BatchScope } from "./scope.ts";

export type DecisionSettings = {
  readonly searchBound: number;
  readonly mode: AdmissionMode;
  readonly replay: ReplayMode;
};

/** The rows that a transaction has read. */
export type RowSnapshot = {
  readonly scope: BatchScope;
  /** The balances of the rows that exist. */
  readonly rows: ReadonlyMap<string, Int>;
  /** The result of `readRows` or `lockRows`, which includes the values of the SQL expressions in the rules. */
  readonly selectedRows: QueryRows;
  readonly inputFailures?: InputFailures | undefined;
  /** Set if the writes of the only operation were tried, and moved a limit past its balance. */
  readonly blockedBy?: BlockingReason | undefined;
  /** Returns whether a row could be created for the key. */
  readonly canStore: (key: string) => boolean;
};

export type DecidedRows = Pick<BatchDecision, "problem" | "decision"> & {
  /** Runs the admitted operations through their handlers, on a state that contains only the rows that were read. */
  readonly replay: () => ReplayedRows;
};

type ReplayedRows = {
  readonly batchDecision: BatchDecision;
  /**
   * The keys that a handler looked up but did not find in the state. The replay is valid only if the table has no rows
   * for them.
   */
  readonly missedKeys: ReadonlySet<string>;
};

/** Decides a batch on the rows that were read. */
export function decideRows(
  model: TableModel,
  entries: readonly BatchEntry[],
  snapshot: RowSnapshot,
  { searchBound, mode, replay: replayMode }: DecisionSettings,
): DecidedRows {
  const { scope, blockedBy } = snapshot;
  const requests = entries.map(({ request }) => request);
  const buildProblem = createProblemBuilderFromBalances(
    scope.program,
    resolveBalances(snapshot),
    true,
  );
  const built = buildProblem(requests, searchBound);
  const blocked =
    blockedBy && built.operations.map((each) => ({ ...each, effects: [], blockedBy }));
  const declaredProblem = applyRowRules(
    scope.program,
    { ...built, operations: blocked ?? built.operations, defersBeyondBounds: true },
    requests,
    snapshot,
  );
  let prepared: ReturnType<typeof prepareReplay> | undefined;
  const getReplayInput = () => {
    prepared ??= prepareReplay(model, snapshot);
    return { ...prepared, requests, keyIndices: indexKeys(declaredProblem) };
  };
  const problem = model.isDeclared
    ? declaredProblem
    : blockDeclinedOperations(declaredProblem, getReplayInput);
  const decision = decide(problem, mode);
  const replayRows = (): ReplayedRows => {
    const replayInput = { ...getReplayInput(), problem };
    const { startState, missedKeys } = replayInput;
    // Handlers that were generated from JSON rules cannot drift, but replaying one order still checks the decision
    // against the bounds.
    const replayed = replayDecision(
      replayInput,
      decision,
      model.isDeclared ? "witness" : replayMode,
    );
    const requestFields = {
      requests,
      inputToJson: model.reader.inputToJson,
      operations: undefined,
    };
    const batchDecision = {
      ...requestFields,
      problem,
      decision,
      replay: replayed,
      texts: model.texts,
      startState,
    };
    return { batchDecision, missedKeys };
  };
  return { problem, decision, replay: replayRows };
}

function prepareReplay(model: TableModel, snapshot: RowSnapshot) {
  const startState = buildInitialState(model, snapshot);
  const { program, missedKeys } = watchMissedKeys(snapshot.scope.program, startState.state);
  checkView(program, startState.state, snapshot.rows);
  return { program, startState, missedKeys };
}

/** Returns the balance of each key in scope, in order of first use. A key without a row gets its default, if any. */
function resolveBalances(snapshot: RowSnapshot): ReadonlyMap<string, Int> {
  const { scope, rows } = snapshot;
  const balances = new Map<string, Int>();
  for (const key of scope.keys) {
    const balance = rows.get(key) ?? findNewBalance(snapshot, key);
    if (balance !== undefined) balances.set(key, balance);
  }
  return balances;
}

/** Returns the initial balance of a key that has no row, or undefined if none may be created. */
export function findNewBalance(
  {
    scope,
    canStore,
  }: Pick<RowSnapshot, "canStore"> & { readonly scope: Pick<BatchScope, "program"> },
  key: string,
): Int | undefined {
  return listKeyParts(scope.program, key).every((part) => part.trim() !== "") && canStore(key)
    ? getDefaultBalance(scope.program, key)
    : undefined;
}

/**
 * Similar keys are suggested only if at most this many rows were read, because each unknown key needs a scan of all
 * rows.
 */
const suggestionRowsMax = 100;

function buildInitialState({ types }: TableModel, { scope, rows }: RowSnapshot): StartState {
  const { add, build: buildDict } = types.createDictBuilder();
  // The batch's own key strings are inserted first, so that the handlers' lookups match them by identity.
  let added = 0;
  for (const key of scope.keys) {
    const balance = rows.get(key);
    if (balance !== undefined && add(key, balance)) added += 1;
  }
  if (added < rows.size) for (const [key, balance] of rows) add(key, balance);
  return {
    state: buildDict(),
    size: rows.size,
    getBalance: (key) => rows.get(key),
    findSimilarKeys: (key) =>
      rows.size > suggestionRowsMax ? [] : findSimilarNames(key, rows.keys()),
  };
}

/**
 * Returns a program that records the keys that its handlers look up but do not find in the state. It throws if a
 * handler lists the whole state.
 */
function watchMissedKeys(
  program: AdmissionProgram,
  state: Value,
): { readonly program: AdmissionProgram; readonly missedKeys: ReadonlySet<string> } {
  const missedKeys = new Set<string>();
  let isInView = false;
  watchDict(state, {
    onMissingKey: (key) => {
      if (!isInView) missedKeys.add(String(key));
    },
    onListEntries: () => {
      if (isInView) return;
      throw createSourceError(
        program.cell.exported.location,
        "A handler lists all balances, but only the rows that a batch names are read from the database.",
        "Look up keys with get_key, and express totals as a SumOf bound or a property.",
      );
    },
  });
  const runInView = <Result>(view: () => Result): Result => {
    isInView = true;
    const result = view();
    isInView = false;
    return result;
  };
  const balances: BalanceView = {
    listAll: (currentState) => runInView(() => program.balances.listAll(currentState)),
    diff: (before, after) => runInView(() => program.balances.diff(before, after)),
  };
  const viewListsAll = program.specification.view.tag === "balances";
  return { program: viewListsAll ? { ...program, balances } : program, missedKeys };
}

/**
 * Checks that the specification's balance view shows each row as it is stored, since the view's deltas are added to
 * the column.
 */
function checkView(
  { specification: { view, location }, evaluation, balances }: AdmissionProgram,
  state: Value,
  rows: RowSnapshot["rows"],
): void {
  const isDirect = view.tag === "entries" && evaluation.call(view.entries, state) === state;
  const viewedBalances = isDirect ? undefined : balances.listAll(state).balances;
  for (const [key, balance] of rows) {
    const viewedBalance = isDirect
      ? evaluation.call(view.balance, balance)
      : viewedBalances?.get(key);
    if (viewedBalance === balance) continue;
    throw createSourceError(
      location,
      `The view does not show the stored balance ${balance} for the key ${quoteInput(key)}.`,
      "With a database, use `Entries(all -> all, balance -> balance)`.",
    );
  }
}
