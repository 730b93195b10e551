import type { Race } from "@receipts/formats/solver/race.ts";
import { getCommittedTables, type ResolvedStep } from "@receipts/formats/solver/race-walk.ts";
import { normalizeSql } from "../run/sql-text.ts";

/**
 * A step of a trace, or a run of consecutive steps that are collapsed. `number` is the 1-based number of the last
 * step.
 */
export type TraceEntry =
  | { readonly number: number; readonly turn: ResolvedStep }
  | { readonly number: number; readonly folded: readonly ResolvedStep[] };

/** A trace with more steps than this is collapsed. */
const stepsMax = 16;

/** The tables that a step names or changes. */
type TableAccess = {
  readonly participantIndex: number;
  readonly namedTables: readonly string[];
  /** An INSERT that only appends rows does not read its table. */
  readonly reads: readonly string[];
  readonly writes: readonly string[];
};

/**
 * Collapses the steps of a long trace that do not conflict with another transaction. A table is contested when one
 * transaction reads it and another writes it, or when a statement on it waits or fails. A result stores no footprints,
 * so the tables are inferred from the SQL text and the committed changes. A step that names no known table is kept
 * unless it only reads, because an application's result lists only the tables that change.
 */
export function foldSteps(race: Race, steps: readonly ResolvedStep[]): readonly TraceEntry[] {
  const allEntries = steps.map((step, index) => ({ number: index + 1, turn: step }));
  if (steps.length <= stepsMax) return allEntries;
  const initial = getCommittedTables(race, race.initial);
  const accesses = steps.map((step, index) =>
    getTableAccess(step, steps[index - 1]?.committed ?? initial),
  );
  const contested = new Set(
    accesses.flatMap(({ participantIndex, namedTables, reads }, index) =>
      waitsFailsOrUnblocks(steps[index])
        ? namedTables
        : reads.filter((name) =>
            accesses.some(
              (other) => other.participantIndex !== participantIndex && other.writes.includes(name),
            ),
          ),
    ),
  );
  if (contested.size === 0) return allEntries;
  const entries: TraceEntry[] = [];
  for (const [index, { number, turn: step }] of allEntries.entries()) {
    const { namedTables = [], writes = [] } = accesses[index] ?? {};
    const isKept =
      waitsFailsOrUnblocks(step) ||
      step.statement.begin !== undefined ||
      (namedTables.length === 0 && !isPlainRead(step.statement.text)) ||
      [...namedTables, ...writes].some((name) => contested.has(name));
    const last = entries.at(-1);
    if (isKept) entries.push({ number, turn: step });
    else if (last === undefined || "turn" in last) entries.push({ number, folded: [step] });
    else entries.splice(-1, 1, { number, folded: [...last.folded, step] });
  }
  return entries;
}

function isPlainRead(text: string): boolean {
  const normalizedSql = normalizeSql(text);
  return (
    /^\(*select\b.*\bfrom\b/s.test(normalizedSql) &&
    !/\b(?:update|share)\b|advisory/.test(normalizedSql)
  );
}

/** Returns whether a step waits, fails or unblocks another transaction. */
function waitsFailsOrUnblocks(step: ResolvedStep | undefined): boolean {
  if (step === undefined) return false;
  return (
    step.waits || step.answers.some(({ who, answer }) => who !== step.who || "refused" in answer)
  );
}

function getTableAccess(
  { who: participantIndex, statement, committed }: ResolvedStep,
  before: ResolvedStep["committed"],
): TableAccess {
  const text = statement.text.toLowerCase();
  const findTableNames = (sql: string) => {
    const words = new Set(sql.match(/[\p{L}\p{N}_$]+/gu));
    const names = committed.map(({ name }) => name);
    return names.filter((name) => words.has(name.toLowerCase().replace(/^.*\./, "")));
  };
  const namedTables = findTableNames(text);
  const isUpsert = /\bon\s+conflict\b/.test(text);
  const changed = committed.filter(({ rows }, index) => rows !== before[index]?.rows);
  return {
    participantIndex,
    namedTables,
    reads: isUpsert ? namedTables : findTableNames(text.replace(/\binsert\s+into\s+[^\s(]+/g, "")),
    writes: [
      ...(/\b(insert|update|delete|merge|truncate|lock)\b/.test(text) ? namedTables : []),
      ...changed.map(({ name }) => name),
    ],
  };
}
