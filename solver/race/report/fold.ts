import type { Race } from "@receipts/formats/solver/race.ts";
import { committedTables, type WalkedTurn } from "@receipts/formats/solver/race-walk.ts";
import { bareText } from "../run/sql-text.ts";

/** A turn of a trace, or consecutive turns that are left out. `number` is that of the last one, from 1. */
export type Shown =
  | { readonly number: number; readonly turn: WalkedTurn }
  | { readonly number: number; readonly folded: readonly WalkedTurn[] };

/** A trace with more turns is folded. */
const turnsMax = 16;

/** The tables that a turn names or changes. */
type Access = {
  readonly who: number;
  readonly named: readonly string[];
  /** An INSERT that only appends rows does not read its table. */
  readonly reads: readonly string[];
  readonly writes: readonly string[];
};

/**
 * Folds the turns of a long trace that do not conflict with another transaction. A table is contested when one
 * transaction reads it and another writes it, or when a statement on it waits or fails. A result has no
 * footprints, so the tables come from the SQL text and the committed changes. A turn that names no table stays,
 * unless it only reads: an application's result lists only the tables that change.
 */
export function foldTurns(race: Race, turns: readonly WalkedTurn[]): readonly Shown[] {
  const all = turns.map((turn, at) => ({ number: at + 1, turn }));
  if (turns.length <= turnsMax) return all;
  const initial = committedTables(race, race.initial);
  const accesses = turns.map((turn, at) => accessOf(turn, turns[at - 1]?.committed ?? initial));
  const contested = new Set(
    accesses.flatMap(({ who, named, reads }, at) =>
      isEventful(turns[at])
        ? named
        : reads.filter((name) =>
            accesses.some((other) => other.who !== who && other.writes.includes(name)),
          ),
    ),
  );
  if (contested.size === 0) return all;
  const shown: Shown[] = [];
  for (const [at, { number, turn }] of all.entries()) {
    const { named = [], writes = [] } = accesses[at] ?? {};
    const isKept =
      isEventful(turn) ||
      turn.statement.begin !== undefined ||
      (named.length === 0 && !isPlainRead(turn.statement.text)) ||
      [...named, ...writes].some((name) => contested.has(name));
    const last = shown.at(-1);
    if (isKept) shown.push({ number, turn });
    else if (last === undefined || "turn" in last) shown.push({ number, folded: [turn] });
    else shown.splice(-1, 1, { number, folded: [...last.folded, turn] });
  }
  return shown;
}

function isPlainRead(text: string): boolean {
  const bare = bareText(text);
  return /^\(*select\b.*\bfrom\b/s.test(bare) && !/\b(?:update|share)\b|advisory/.test(bare);
}

/** Returns whether a turn waits, fails or unblocks another transaction. */
function isEventful(turn: WalkedTurn | undefined): boolean {
  if (turn === undefined) return false;
  return (
    turn.waits || turn.answers.some(({ who, answer }) => who !== turn.who || "refused" in answer)
  );
}

function accessOf(
  { who, statement, committed }: WalkedTurn,
  before: WalkedTurn["committed"],
): Access {
  const text = statement.text.toLowerCase();
  const namesIn = (sql: string) => {
    const words = new Set(sql.match(/[\p{L}\p{N}_$]+/gu));
    const names = committed.map(({ name }) => name);
    return names.filter((name) => words.has(name.toLowerCase().replace(/^.*\./, "")));
  };
  const named = namesIn(text);
  const isUpsert = /\bon\s+conflict\b/.test(text);
  const changed = committed.filter(({ rows }, at) => rows !== before[at]?.rows);
  return {
    who,
    named,
    reads: isUpsert ? named : namesIn(text.replace(/\binsert\s+into\s+[^\s(]+/g, "")),
    writes: [
      ...(/\b(insert|update|delete|merge|truncate|lock)\b/.test(text) ? named : []),
      ...changed.map(({ name }) => name),
    ],
  };
}
