import type { Race } from "@receipts/formats/solver/race.ts";
import { getCommittedTables, type ResolvedStep } from "@receipts/formats/solver/race-graph.ts";
import { normalizeSql } from "../run/sql-text.ts";

/**
 * An entry in the printed trace of an interleaving: either one step, or several consecutive steps that are collapsed
 * into one line. `number` is the one-based number of the entry's last step.
 */
export type TraceEntry =
  | { readonly number: number; readonly step: ResolvedStep }
  | { readonly number: number; readonly collapsedSteps: readonly ResolvedStep[] };

/** A trace with more steps than this is collapsed. */
const stepsMax = 16;

/** The tables that a step's SQL mentions, and those that the step reads and writes. */
type TableAccess = {
  readonly participantIndex: number;
  readonly namedTables: readonly string[];
  /** The tables that the step reads. An INSERT that only appends rows does not count as reading its table. */
  readonly reads: readonly string[];
  readonly writes: readonly string[];
};

/**
 * Shortens a long trace by collapsing the steps that do not conflict with another transaction. A table is contended if
 * one transaction reads it and another writes it, or if a statement on it waits or fails. A race result does not
 * record which tables a step accessed, so they are inferred from the SQL text and the committed changes. A step that
 * mentions no known table is kept unless it only reads, because the result of an application race lists only the
 * tables that change.
 */
export function collapseSteps(race: Race, steps: readonly ResolvedStep[]): readonly TraceEntry[] {
  const allEntries = steps.map((step, index) => ({ number: index + 1, step }));
  if (steps.length <= stepsMax) return allEntries;
  const initial = getCommittedTables(race, race.initial);
  const accesses = steps.map((step, index) =>
    getTableAccess(step, steps[index - 1]?.committed ?? initial),
  );
  const contendedTables = new Set(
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
  if (contendedTables.size === 0) return allEntries;
  const entries: TraceEntry[] = [];
  for (const [index, { number, step }] of allEntries.entries()) {
    const { namedTables = [], writes = [] } = accesses[index] ?? {};
    const isKept =
      waitsFailsOrUnblocks(step) ||
      step.statement.begin !== undefined ||
      (namedTables.length === 0 && !isPlainRead(step.statement.text)) ||
      [...namedTables, ...writes].some((name) => contendedTables.has(name));
    const last = entries.at(-1);
    if (isKept) entries.push({ number, step });
    else if (last === undefined || "step" in last) entries.push({ number, collapsedSteps: [step] });
    else entries.splice(-1, 1, { number, collapsedSteps: [...last.collapsedSteps, step] });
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
    step.isWaiting ||
    step.responses.some(
      ({ participantIndex, response }) =>
        participantIndex !== step.participantIndex || "refused" in response,
    )
  );
}

function getTableAccess(
  { participantIndex, statement, committed }: ResolvedStep,
  previousTables: ResolvedStep["committed"],
): TableAccess {
  const text = statement.text.toLowerCase();
  const findTableNames = (sql: string) => {
    const identifiers = new Set(sql.match(/[\p{L}\p{N}_$]+/gu));
    const names = committed.map(({ name }) => name);
    return names.filter((name) => identifiers.has(name.toLowerCase().replace(/^.*\./, "")));
  };
  const namedTables = findTableNames(text);
  const isUpsert = /\bon\s+conflict\b/.test(text);
  const changed = committed.filter(({ rows }, index) => rows !== previousTables[index]?.rows);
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
