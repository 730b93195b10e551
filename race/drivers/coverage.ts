// Decides whether a race has tested anything. Calls that send nothing, always fail or never write satisfy any rule that
// the setup satisfies, so their race must not pass.

import type { Note } from "../common/note.ts";
import type { RaceSchema, SchemaTable } from "../database/schema.ts";
import type { RaceResult } from "../result/race-result.ts";
import { formatSqlState } from "../result/text/format.ts";
import { changesTable, type ExecutedStep, hasWrittenInStep } from "../scheduler/executed-step.ts";
import type { RaceCall } from "../scheduler/participant.ts";
import type { ExecutedInterleaving } from "../scheduler/run-interleaving.ts";
import { listGraphNodes } from "../search/graph.ts";
import type { RuleChecker } from "../search/options.ts";
import { type ExploredLevel, isPassingExploration } from "../search/race-level.ts";

/** Why a race proves nothing. */
export type Untested = {
  readonly code:
    | "silent_call"
    | "failing_call"
    | "no_write"
    | "no_commit"
    | "rate_limit"
    | "idle_rules";
  readonly message: string;
};

/** What one call did in the interleavings that were run. */
export type CallCoverage = {
  readonly index: number;
  readonly name: string;
  hasSent: boolean;
  /** Tracked only if the race requires a write. */
  hasWritten: boolean;
  /** The statuses with which it returned. */
  readonly statuses: Set<number>;
  /** For each run, whether it got the status 429. */
  readonly rateLimited: boolean[];
  /** Its first exception. */
  error: unknown;
};

/** A front end's requirements. It selects each of the first three by giving the message for a race that misses it. */
export type CoverageOptions = {
  /** Every call sends a statement. */
  readonly formatSilentCall?: (call: CallCoverage) => string;
  /** Every call succeeds in some interleaving. */
  readonly formatFailingCall?: (call: CallCoverage, searchNotes: readonly Note[]) => string;
  /** Some call writes to a table. */
  readonly formatNoWrite?: (searchNotes: readonly Note[]) => string;
  /** If given, some call has to commit. For each call: whether it has done so when it succeeds. */
  readonly commitsOnSuccess?: readonly boolean[];
  /** Returns the HTTP status in a call's return value. Without one, the status is 0. */
  readonly getStatus?: (value: unknown) => number;
};

/** A rule with the oids of the relations that it read in any interleaving. The rule of `expectNoRace` has no name. */
export type RuleReads = { readonly name: string | undefined; readonly relations: Set<number> };

const rateLimitAdvice =
  "Turn the application's rate limits off: a race sends each request many times.";

/** Records what the calls do in each interleaving that a watched checker receives. */
export function trackCoverage(
  raceCalls: readonly RaceCall[],
  { formatNoWrite, getStatus }: CoverageOptions,
): {
  readonly calls: readonly CallCoverage[];
  readonly watch: (checkRules: RuleChecker) => RuleChecker;
} {
  const calls = raceCalls.map(({ name }, index): CallCoverage => {
    return {
      index,
      name,
      hasSent: false,
      hasWritten: false,
      statuses: new Set(),
      rateLimited: [],
      error: undefined,
    };
  });
  const recordCall = (call: CallCoverage, { ended, steps }: ExecutedInterleaving) => {
    const outcome = ended[call.index];
    const status = outcome?.ok === true ? (getStatus?.(outcome.value) ?? 0) : undefined;
    if (status !== undefined) call.statuses.add(status);
    if (outcome?.ok === false) call.error ??= outcome.error;
    call.rateLimited.push(status === 429);
    call.hasSent ||= steps.some(({ participantIndex }) => participantIndex === call.index);
    const hasWritten = (step: ExecutedStep) =>
      step.responses.some(
        ([index, response]) => index === call.index && hasWrittenInStep(step, response),
      );
    if (formatNoWrite) call.hasWritten ||= steps.some(hasWritten);
  };
  const record = (executed: ExecutedInterleaving) => {
    for (const call of calls) recordCall(call, executed);
    return executed;
  };
  return {
    calls,
    watch: (checkRules) => (executed) => {
      const { repeat } = executed;
      return checkRules({ ...record(executed), repeat: repeat && (() => repeat().then(record)) });
    },
  };
}

/** Returns a note if a level is not deterministic, and a call has met a rate limit. */
export function getRateLimitNote(
  calls: readonly CallCoverage[],
  level: ExploredLevel,
): readonly string[] {
  const names = calls.flatMap(({ name, rateLimited }) => (rateLimited.includes(true) ? name : []));
  const isNondeterministic = [level, level.overlap].some(
    (pass) => pass?.undecided?.code === "not_deterministic",
  );
  return isNondeterministic && names.length > 0
    ? [`${names.join(" and ")} got HTTP 429. ${rateLimitAdvice}`]
    : [];
}

/** Returns why the calls of a level prove nothing, if so. Only a silent call invalidates a level that fails. */
export function findUntestedCall(
  calls: readonly CallCoverage[],
  level: ExploredLevel,
  { formatSilentCall, formatFailingCall, formatNoWrite }: CoverageOptions,
): Untested | undefined {
  const silent = calls.find(({ hasSent, statuses }) => !hasSent && statuses.size > 0);
  if (silent && formatSilentCall) return { code: "silent_call", message: formatSilentCall(silent) };
  if (!isPassingExploration(level)) return undefined;
  // A limit that is kept in the database lets a call through, because every run starts from the same rows.
  const runs = (calls[0]?.rateLimited ?? []).map((_, run) =>
    calls.every(({ rateLimited }) => rateLimited[run]),
  );
  if (2 * runs.filter(Boolean).length > runs.length) {
    const message = `Every call got HTTP 429 in most runs, so too little was tested. ${rateLimitAdvice}`;
    return { code: "rate_limit", message };
  }
  // A redirect without a write is a rejection, because that is how an application sends a request to its login page.
  const failing = calls.find(({ statuses, hasWritten }) =>
    [...statuses].every((status) => status >= (hasWritten ? 400 : 300)),
  );
  if (failing && formatFailingCall)
    return { code: "failing_call", message: formatFailingCall(failing, level.notes ?? []) };
  if (formatNoWrite && !calls.some(({ hasWritten }) => hasWritten))
    return { code: "no_write", message: formatNoWrite(level.notes ?? []) };
  return undefined;
}

/** Returns why a decided race proves nothing, if no call commits in any interleaving at any level. */
export function findUncommitted(
  { levels, transactions }: RaceResult,
  { commitsOnSuccess }: CoverageOptions,
): Untested | undefined {
  if (!commitsOnSuccess || levels.some(({ orders }) => orders === null)) return undefined;
  const outcomes = levels.flatMap((level) => level.outcomes);
  const reasons = transactions.map((name, index) => {
    const finalStatuses = outcomes.map(({ ends }) => ends[index] ?? "");
    if (finalStatuses.includes("waits")) return undefined;
    if (!finalStatuses.includes("ok")) return `${name} ${formatSqlState(finalStatuses[0] ?? "")}`;
    return commitsOnSuccess[index] ? undefined : `${name} rolled back`;
  });
  if (reasons.includes(undefined)) return undefined;
  return {
    code: "no_commit",
    message: `no transaction commits in any interleaving, so nothing was tested (${reasons.join("; ")})`,
  };
}

/** Returns whether any step of a level may write or lock something, or act outside the database. */
export function mayWriteOrLock({ graph }: ExploredLevel, { relations }: RaceSchema): boolean {
  const acts = ({ observation }: ExecutedStep) =>
    observation === undefined ||
    observation.hazards.has("advisory lock") ||
    observation.accessSets.some(
      // A transaction gets an ID when it first writes or locks a row.
      ({ changesTransactionIds, dependsOnAll, exclusiveLocks, writes }) =>
        changesTransactionIds ||
        dependsOnAll ||
        exclusiveLocks.size > 0 ||
        [...writes].some((oid) => relations.get(oid)?.kind === "S"),
    );
  return listGraphNodes(graph).some(({ steps }) => steps.some(({ step }) => acts(step)));
}

/** Returns why a rule is idle, if it reads tables, none of which changes in any interleaving, and no sequence. */
export function explainUnchangedReads(
  { relations }: Pick<RuleReads, "relations">,
  level: ExploredLevel,
  schema: RaceSchema,
): string | undefined {
  const names = listUnchangedReads(relations, level, schema.tables);
  const readsSequence = [...relations].some((oid) => schema.relations.get(oid)?.kind === "S");
  return names === "" || readsSequence
    ? undefined
    : `reads only tables that no call changes (${names})`;
}

/** Returns a note for each rule that reads tables, none of which changes in any interleaving. */
export function getUntestedNotes(
  rules: readonly RuleReads[],
  level: ExploredLevel,
  tables: readonly SchemaTable[],
  advice: string,
): readonly Note[] {
  return rules.flatMap(({ name, relations }) => {
    const names = listUnchangedReads(relations, level, tables);
    if (names === "") return [];
    return createUntestedNote(
      `no call changes a table that the rule${name === undefined ? "" : ` "${name}"`} reads (${names}). ${advice}`,
    );
  });
}

/** Returns a note if every table that changes in some interleaving is ignored. */
export function getAllIgnoredNote(
  level: ExploredLevel,
  tables: readonly SchemaTable[],
  ignoredOids: ReadonlySet<number>,
): readonly Note[] {
  const isCompared = ({ oid }: SchemaTable, index: number) =>
    !ignoredOids.has(oid) && isChanged(level, index);
  return ignoredOids.size === 0 || tables.some(isCompared)
    ? []
    : [
        {
          code: "all_ignored",
          message:
            "POSSIBLY UNTESTED: the calls change only ignored tables, so no data was compared.",
        },
      ];
}

/** Returns the names of the tables that a rule reads, or "" if one of them changes. */
function listUnchangedReads(
  relations: ReadonlySet<number>,
  level: ExploredLevel,
  tables: readonly SchemaTable[],
): string {
  const readTables = tables.filter(({ oid }) => relations.has(oid));
  const readsChanges = readTables.some((table) => isChanged(level, tables.indexOf(table)));
  return readsChanges ? "" : readTables.map((table) => table.name).join(", ");
}

function createUntestedNote(reason: string): Note {
  return { code: "untested", message: `POSSIBLY UNTESTED: ${reason}` };
}

/** Returns whether any step of either pass commits a change to a table's rows. */
function isChanged({ graph, overlap }: ExploredLevel, tableIndex: number): boolean {
  const nodes = [graph, overlap?.graph ?? graph].flatMap(listGraphNodes);
  return nodes.some(({ steps }) => steps.some(({ step }) => changesTable(step, tableIndex)));
}
