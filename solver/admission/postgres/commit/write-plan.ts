import type { AdmissionMode } from "../../decide/decide.ts";
import type { WritesPer } from "../../rules/rules.ts";
import { findBatchHazard, numbersByOrdinal } from "../inspect/batch-hazards.ts";
import type { Changes } from "../inspect/changes.ts";
import { isPlainInsert, legsMarker } from "../inspect/plain-insert.ts";
import { parsePlans } from "../inspect/query-plan.ts";
import { findWriteIsolation, type WriteIsolation } from "../inspect/write-isolation.ts";
import type { QuerySession } from "../session.ts";
import { findReach } from "../table/reach.ts";
import { canRunLoop, formatLoopParameter } from "./server-loop.ts";
import type { UserStatement } from "./user-writes.ts";

/** How the user's statements run for a batch of several operations. */
export type WritePlan = WriteIsolation & {
  /** Undefined if the command's rules leave it out. Each statement then runs once, and a repeated match restarts the batch. */
  readonly writesPer: WritesPer | undefined;
  /** Whether some statement, or a trigger on the balance table, runs once for each operation. */
  readonly isRepeated: boolean;
  /** Whether `server-loop.ts` can repeat the statements. Otherwise they are sent one by one. */
  readonly repeatsOnServer: boolean;
  /** For each statement, whether `ordinal` keeps counting if the operations are decided one at a time. */
  readonly countsOrdinal: readonly boolean[];
  /** Without `writesPer`: whether the writes run for each operation where they would otherwise be decided one at a time. */
  readonly prefersOperation: boolean;
  /** Without `writesPer`: why the operations are decided one at a time. */
  readonly serialCause: string | undefined;
  readonly warnings: readonly string[];
};

export type PlannedWrite = Awaited<ReturnType<typeof planStatements>>[number];

/** Has the server plan each statement, within `inspectInTransaction`. */
export async function planStatements(session: QuerySession, statements: readonly UserStatement[]) {
  const writes = [];
  for (const [index, statement] of statements.entries()) {
    const text = statement.format("$1");
    const reach = await findReach(session, { text, values: ["[]"] });
    const [rows] = await session({
      text: `explain (verbose, format json) ${text}`,
      values: [legsMarker],
    });
    const [plan, secondPlan] = parsePlans(rows).flatMap(({ Plan }) => Plan ?? []);
    writes.push({
      ...reach,
      statement,
      sql: statement.sql,
      label: `the statement at /writes/${index}`,
      plan,
      isPlainInsert: plan !== undefined && secondPlan === undefined && isPlainInsert(plan),
    });
  }
  return writes;
}

type PlanInputs = {
  readonly writesPer: WritesPer | undefined;
  /** Whether the rules set `writesPer`. Otherwise it is a default. */
  readonly isExplicit: boolean;
  readonly mode: AdmissionMode;
  /** The oids of the balance table and the ids table. */
  readonly ownTables: readonly string[];
  readonly changes: Changes;
};

export async function chooseWritePlan(
  session: QuerySession,
  writes: readonly PlannedWrite[],
  { writesPer: declared, isExplicit, mode, ownTables, changes }: PlanInputs,
): Promise<WritePlan> {
  const repeatsTriggers =
    isExplicit &&
    declared === "operation" &&
    changes.tables.some(({ root, triggers }) => root === ownTables[0] && triggers.length > 0);
  const isolation =
    writes.length === 0 && !repeatsTriggers
      ? { isBatchable: [], observesBalances: false, hasDeferredTriggers: false, isOpaque: false }
      : await findWriteIsolation(session, ownTables, writes, changes);
  const unproven = writes.filter((_, index) => !isolation.isBatchable[index]);
  const [hazard] = declared === undefined ? unproven.flatMap(describeHazard) : [];
  const isNumbering = writes.some(({ sql }) => numbersByOrdinal(sql));
  const prefersOperation = mode === "maximum" || isNumbering;
  const writesPer = hazard !== undefined && prefersOperation ? "operation" : declared;
  const isRepeated = writesPer === "operation" && (unproven.length > 0 || repeatsTriggers);
  const statements = unproven.map(({ statement: { format, returnsRows } }) => ({
    text: format(formatLoopParameter(1)),
    returnsRows,
  }));
  const loop = { statements, parameterCount: 1, separator: undefined };
  return {
    ...isolation,
    observesBalances: isolation.observesBalances || repeatsTriggers,
    writesPer,
    isRepeated,
    repeatsOnServer: isRepeated && (await canRunLoop(session, loop)),
    countsOrdinal: isolation.isBatchable.map(
      (isBatchable) => isBatchable || (writesPer === undefined && !isNumbering),
    ),
    prefersOperation,
    serialCause: writesPer === undefined ? hazard : undefined,
    warnings: declared === undefined ? unproven.slice(0, 1).map(formatUnsetWarning) : [],
  };
}

function describeHazard({ plan, sql, label }: PlannedWrite): readonly string[] {
  const hazard = plan && findBatchHazard(plan, sql);
  return hazard === undefined ? [] : [`${label} ${hazard}`];
}

function formatUnsetWarning({ label }: PlannedWrite): string {
  return `Warning: the result of ${label} may depend on which operations share a batch. Set "writesPer" in the rules: "operation" runs the writes for each operation, and "batch" runs them once for the batch.`;
}
