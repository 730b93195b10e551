import { inMessage } from "@receipts/formats/text/message-text.ts";
import { decide, type Mode } from "../admission/decide/decide.ts";
import { type Judged, placesOf } from "../admission/judge.ts";
import { askingAbout, type Start } from "../admission/program/ask.ts";
import { newBalance } from "../admission/program/ask-touched.ts";
import type { Balances } from "../admission/program/balances.ts";
import type { Program } from "../admission/program/program.ts";
import type { ReplayOption } from "../admission/replay/orders.ts";
import { replay } from "../admission/replay/replay.ts";
import type { Int } from "../bosatsu/evaluate/int.ts";
import { watchDict } from "../bosatsu/evaluate/native-dict.ts";
import { nearNames } from "../bosatsu/resolve/near-names.ts";
import type { Value } from "../bosatsu/tree/value.ts";
import { sourceFault } from "../program/fault.ts";
import type { Entry, Model } from "./model.ts";
import type { Scope } from "./scope.ts";

export type JudgeSettings = {
  readonly searchBound: number;
  readonly mode: Mode;
  readonly replay: ReplayOption;
};

/** What a transaction has read. */
export type Snapshot = {
  readonly scope: Scope;
  /** The balances of the rows that exist. */
  readonly rows: ReadonlyMap<string, Int>;
  /** Returns whether a row could be created for the key. */
  readonly canStore: (key: string) => boolean;
};

export type DecidedRows = Pick<Judged, "question" | "decision"> & {
  /** Replays the decision on a state that has only the rows that were read. */
  readonly replay: () => ReplayedRows;
};

type ReplayedRows = {
  readonly judged: Judged;
  /** The keys that a handler looked up and the state lacked. The replay is valid only if they have no row. */
  readonly missed: ReadonlySet<string>;
};

/** Decides a batch on the rows that were read. */
export function decideRows(
  model: Model,
  entries: readonly Entry[],
  snapshot: Snapshot,
  { searchBound, mode, replay: orders }: JudgeSettings,
): DecidedRows {
  const { scope, rows } = snapshot;
  const requests = entries.map(({ request }) => request);
  const question = askingAbout(scope.program, balancesOf(snapshot), true)(requests, searchBound);
  const decision = decide(question, mode);
  const replayRows = (): ReplayedRows => {
    const start = startOf(model, snapshot);
    const { program, missed } = watching(scope.program, start.state);
    checkView(program, start.state, rows);
    const replaying = { program, question, requests, places: placesOf(question), start };
    // For generated handlers, one order still checks the decision against the bounds.
    const replayed = replay(replaying, decision, model.isDeclared ? "witness" : orders);
    const read = { requests, shown: model.reader.shown, operations: undefined };
    const judged = { ...read, question, decision, replay: replayed, texts: model.texts, start };
    return { judged, missed };
  };
  return { question, decision, replay: replayRows };
}

/** Returns the balance of each key in scope, in order of first use. A key without a row gets its default, if any. */
function balancesOf({ scope, rows, canStore }: Snapshot): ReadonlyMap<string, Int> {
  const defaultOf = (key: string): Int | undefined =>
    key.trim() !== "" && canStore(key) ? newBalance(scope.program, key) : undefined;
  const balances = new Map<string, Int>();
  for (const key of scope.keys) {
    const balance = rows.get(key) ?? defaultOf(key);
    if (balance !== undefined) balances.set(key, balance);
  }
  return balances;
}

/** The most rows that are searched for a suggestion, since each unknown key needs a scan. */
const suggestionRows = 100;

function startOf({ types }: Model, { scope, rows }: Snapshot): Start {
  const { add, gathered } = types.gatherDict();
  // The batch's own strings go in first, so that the handlers' lookups match by identity.
  let added = 0;
  for (const key of scope.keys) {
    const balance = rows.get(key);
    if (balance !== undefined && add(key, balance)) added += 1;
  }
  if (added < rows.size) for (const [key, balance] of rows) add(key, balance);
  return {
    state: gathered(),
    size: rows.size,
    balanceOf: (key) => rows.get(key),
    near: (key) => (rows.size > suggestionRows ? [] : nearNames(key, rows.keys())),
  };
}

/** Returns a program that records the keys which its handlers miss in the state, and rejects listing it. */
function watching(
  program: Program,
  state: Value,
): { readonly program: Program; readonly missed: ReadonlySet<string> } {
  const missed = new Set<string>();
  let isInView = false;
  watchDict(state, {
    missed: (key) => {
      if (!isInView) missed.add(String(key));
    },
    listed: () => {
      if (isInView) return;
      throw sourceFault(
        program.cell.exported.place,
        "A handler lists all balances, but only the rows that a batch names are read from the database.",
        "Look up keys with get_key, and express totals as a SumOf bound or a property.",
      );
    },
  });
  const inView = <Result>(view: () => Result): Result => {
    isInView = true;
    const result = view();
    isInView = false;
    return result;
  };
  const balances: Balances = {
    all: (now) => inView(() => program.balances.all(now)),
    changed: (before, after) => inView(() => program.balances.changed(before, after)),
  };
  const isListing = program.specification.view.tag === "balances";
  return { program: isListing ? { ...program, balances } : program, missed };
}

/** Checks that the view shows each row as it is stored, since the view's deltas are added to the column. */
function checkView(
  { specification: { view, place }, evaluation, balances }: Program,
  state: Value,
  rows: Snapshot["rows"],
): void {
  const isDirect = view.tag === "entries" && evaluation.call(view.entries, state) === state;
  const listed = isDirect ? undefined : balances.all(state).balances;
  for (const [key, balance] of rows) {
    const shown = isDirect ? evaluation.call(view.balance, balance) : listed?.get(key);
    if (shown === balance) continue;
    throw sourceFault(
      place,
      `The view does not show the stored balance ${balance} for the key ${inMessage(key)}.`,
      "With a database, use `Entries(all -> all, balance -> balance)`.",
    );
  }
}
