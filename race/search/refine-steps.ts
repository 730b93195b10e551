import type { AccessSet } from "../database/footprint.ts";
import {
  addRowAccess,
  getColumnSignatures,
  noRowAccess,
  type RowAccess,
  type RowFootprint,
} from "../database/row-access.ts";
import type { StatementAnalysis } from "../database/rows/analyze-plan.ts";
import type { RaceSchema } from "../database/schema.ts";
import type { QueryResponse } from "../database/session.ts";
import type { ObservedQuery, RaceDatabaseState } from "../scheduler/database-state.ts";
import type { ExecutedStep, StepObservation } from "../scheduler/executed-step.ts";
import { describeStatement } from "../sql/describe.ts";
import { mayHaveLockingClause, maySetSequence } from "../sql/row-effects.ts";

/** What an interleaving shows about the limits of row footprints. */
export type RowFindings = {
  /** The tables whose physical row order may have affected a statement or a rule. */
  readonly orderedTables: Set<number>;
  /** The tables that a serializable transaction touched. Its predicate locks refer to pages and positions. */
  readonly serializableTables: Set<number>;
};

/** The rows that a participant has accessed since it last held no lock. */
type Holdings = {
  readonly footprint: Map<number, RowAccess>;
  /** The tables in which it may have written or locked other rows too. */
  readonly unknownTables: Set<number>;
};

type Refinement = Pick<RaceDatabaseState, "schema" | "idRanges"> & {
  readonly findings: RowFindings;
  readonly holdings: Map<number, Holdings>;
  /** The participants that have waited in a statement that is not understood. */
  readonly unknownWaiters: Set<number>;
};

/**
 * Adds row footprints to the steps of the interleaving that has just ended, and checks the rules. There are no findings
 * if a step may have changed the schema or reset a sequence.
 */
export async function checkWithRows(
  dbState: RaceDatabaseState,
  steps: readonly ExecutedStep[],
  knownSteps: readonly ExecutedStep[],
  checkRules: () => Promise<number[]>,
): Promise<{ steps: readonly ExecutedStep[]; brokenRules: number[]; rowFindings?: RowFindings }> {
  // The analyzer keeps what it reads, so it must not see a changed schema.
  if (steps.some(mayChangeCatalog)) return { steps, brokenRules: await checkRules() };
  const queries = steps.map(({ statement }) => ({
    text: statement.text,
    values: statement.parameters,
  }));
  const analyses = await dbState.analyzeRows(queries);
  const findings: RowFindings = { orderedTables: new Set(), serializableTables: new Set() };
  const refinement: Refinement = {
    ...dbState,
    findings,
    holdings: new Map(),
    unknownWaiters: new Set(),
  };
  const refined = steps.map((step, index) =>
    refineStep(refinement, step, knownSteps[index], analyses[index]),
  );
  const brokenRules = await observeRules(dbState, findings.orderedTables, checkRules);
  return { steps: refined, brokenRules, rowFindings: findings };
}

function mayChangeCatalog({ statement, observation }: ExecutedStep): boolean {
  return observation?.hazards.has("catalog") === true || maySetSequence(statement.text);
}

/** Checks the rules, and adds the tables whose row order their queries may depend on to `orderedTables`. */
async function observeRules(
  { analyzeRows, schema, flags }: RaceDatabaseState,
  orderedTables: Set<number>,
  checkRules: () => Promise<number[]>,
): Promise<number[]> {
  const queries: ObservedQuery[] = [];
  flags.observedQueries = queries;
  const result = await checkRules().finally(() => {
    flags.observedQueries = undefined;
  });
  const analyses = await analyzeRows(queries);
  for (const [index, { rowCount, ignoresRowOrder }] of queries.entries()) {
    const analysis = analyses[index];
    const isOneResult = ignoresRowOrder && analysis?.order.limit === Number.POSITIVE_INFINITY;
    const oids = analysis
      ? getOrderedTables(analysis, isOneResult ? 1 : rowCount)
      : schema.relations.keys();
    for (const oid of oids) orderedTables.add(oid);
  }
  return result;
}

/** Adds row footprints to a newly observed step. For any other step, `knownStep` supplies the observation. */
function refineStep(
  refinement: Refinement,
  step: ExecutedStep,
  knownStep: ExecutedStep | undefined,
  planned: StatementAnalysis | undefined,
): ExecutedStep {
  const observation = step.observation ?? knownStep?.observation;
  if (observation === undefined) throw new Error(`${step.statement.text} was not observed`);
  const analysis = explainsLocks(planned, observation, refinement.schema) ? planned : undefined;
  recordFindings(refinement, { ...step, observation }, analysis);
  const rows = analysis && getStatementRows(step, observation, analysis, refinement);
  const accessSets = observation.accessSets.map((access, position) =>
    refineAccess(refinement, access, position === 0 ? rows : undefined),
  );
  if (!observation.holdsLocks) refinement.holdings.delete(step.participantIndex);
  return {
    ...step,
    columnSignatures: planned && getColumnSignatures(planned.footprint),
    observation: step.observation && { ...observation, accessSets },
  };
}

/**
 * Returns the tables whose row order may have affected a statement with this many result rows. The count is `undefined`
 * if it waits or fails, which it may do at another row in another order.
 */
function getOrderedTables(
  { order }: StatementAnalysis,
  rowCount: number | undefined,
): readonly number[] {
  const { tables, affects, limit } = order;
  if (rowCount === undefined || affects === "anything") return tables;
  return affects === "nothing" || (rowCount <= 1 && rowCount < limit) ? [] : tables;
}

/** Returns whether an analysis accounts for every table that the server saw the statement touch. */
function explainsLocks(
  analysis: StatementAnalysis | undefined,
  { accessSets: [access] }: StepObservation,
  { relations }: RaceSchema,
): boolean {
  if (analysis === undefined || access === undefined) return false;
  // The tables of a statement that waits include those of earlier statements.
  if (access.kind !== "statement" || access.affectsLockQueue || access.rows !== undefined)
    return true;
  return [...access.reads, ...access.appends].every(
    (oid) => analysis.footprint.has(oid) || /[Sv]/.test(relations.get(oid)?.kind ?? ""),
  );
}

function recordFindings(
  refinement: Refinement,
  step: ExecutedStep & { readonly observation: StepObservation },
  analysis: StatementAnalysis | undefined,
): void {
  const { findings, unknownWaiters } = refinement;
  const { accessSets, resumesSession } = step.observation;
  const response = resumesSession ? undefined : getOwnResponse(step);
  if (analysis === undefined && response === undefined) unknownWaiters.add(step.participantIndex);
  const ordered = [
    ...(analysis === undefined ? [] : getOrderedTables(analysis, countRows(response))),
    ...accessSets.flatMap((access) =>
      getUnexplainedTables(refinement, step, access, analysis !== undefined),
    ),
  ];
  for (const oid of ordered) findings.orderedTables.add(oid);
  for (const { kind, mayBeSerializable, reads } of accessSets)
    if (kind === "statement" && mayBeSerializable)
      for (const oid of reads) findings.serializableTables.add(oid);
}

/** Returns the tables that a session may have read in a step in a way that is not understood. */
function getUnexplainedTables(
  { schema, unknownWaiters }: Refinement,
  step: ExecutedStep,
  access: AccessSet,
  isStatementKnown: boolean,
): readonly number[] {
  const isOwn = access.participantIndex === step.participantIndex;
  const mayBeResumed = step.observation?.resumesSession === true;
  const isUnknown =
    (isOwn && !isStatementKnown) || (mayBeResumed && unknownWaiters.has(access.participantIndex));
  if (!access.dependsOnAll)
    return isUnknown && access.kind === "statement" ? [...access.reads] : [];
  // A commit that fails or waits may be running deferred checks.
  const mayBeCommit = mayBeResumed || describeStatement(step.statement.text).kind === "end";
  return isUnknown || (mayBeCommit && schema.deferredKeys.size > 0)
    ? [...schema.relations.keys()]
    : [];
}

/** Returns the row footprint of a query that succeeded without a wait. */
function getStatementRows(
  step: ExecutedStep,
  { accessSets: [access], resumesSession }: StepObservation,
  { footprint }: StatementAnalysis,
  { schema, idRanges }: Refinement,
): RowFootprint | undefined {
  const response = getOwnResponse(step);
  if (access?.kind !== "statement" || access.mayBeSerializable || access.affectsLockQueue)
    return undefined;
  if (response === undefined || "refused" in response || resumesSession) return undefined;
  if (describeStatement(step.statement.text).kind !== "query") return undefined;
  const rows = new Map(footprint);
  // A statement that wrote no row has only read, unless it also locks rows in a subquery.
  if (/^(?:UPDATE|DELETE) 0$/.test(response.done) && !mayHaveLockingClause(step.statement.text))
    for (const [oid, { reads }] of footprint) rows.set(oid, { ...noRowAccess, reads });
  for (const oid of [...access.reads, ...access.appends])
    if (schema.relations.get(oid)?.kind === "S")
      addRowAccess(rows, oid, { drawsId: !idRanges.sequences.has(oid) });
  return rows;
}

/** Adds the rows to a statement's access set, or the rows of all its statements to that of a transaction's end. */
function refineAccess(
  { holdings, schema }: Refinement,
  access: AccessSet,
  statementRows: RowFootprint | undefined,
): AccessSet {
  const held: Holdings = holdings.get(access.participantIndex) ?? {
    footprint: new Map(),
    unknownTables: new Set(),
  };
  holdings.set(access.participantIndex, held);
  if (access.kind === "end") {
    const rows = [...held.footprint].filter(([oid]) => !held.unknownTables.has(oid));
    return { ...access, rows: new Map(rows) };
  }
  const rows = statementRows ?? access.rows;
  for (const [oid, rowAccess] of rows ?? []) addRowAccess(held.footprint, oid, rowAccess);
  const written = access.dependsOnAll
    ? [...schema.relations.keys()]
    : [...access.writes, ...access.keyShareLocks, ...access.appends];
  for (const oid of written) if (!rows?.has(oid)) held.unknownTables.add(oid);
  return { ...access, rows };
}

function getOwnResponse(step: ExecutedStep): QueryResponse | undefined {
  const [responder, response] = step.responses[0] ?? [];
  return responder === step.participantIndex ? response : undefined;
}

/** Returns the number of rows that a statement returned or wrote, from its command tag. */
function countRows(response: QueryResponse | undefined): number | undefined {
  const count = response && "done" in response ? / (\d+)$/.exec(response.done)?.[1] : undefined;
  return count === undefined ? undefined : Number(count);
}
