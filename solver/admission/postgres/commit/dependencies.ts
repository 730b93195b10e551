import { findBalanceWriteWarning } from "../inspect/balance-writes.ts";
import { findBatchHazard } from "../inspect/batch-hazards.ts";
import { findChanges, findSources, listWritten } from "../inspect/changes.ts";
import { findSerialCause } from "../inspect/serial-cause.ts";
import type { QuerySession } from "../session.ts";
import { type AdmitterLocks, chooseReadLocks } from "../table/admitter-locks.ts";
import {
  findResolvedNames,
  type InspectedObjects,
  readCatalogVersion,
} from "../table/catalog-version.ts";
import type { IdsTable } from "../table/ids-table.ts";
import { findFilteredTables, findReach, findReads, inspectInTransaction } from "../table/reach.ts";
import type { BalanceTable } from "../table/table.ts";
import type { TableModel } from "./model.ts";
import { bindWrites, toEmbeddedInsert, type UserWrites } from "./user-writes.ts";

/** What the rules read and what a transaction changes. It holds while the `catalog` keeps its version. */
export type Dependencies = {
  /** Why operations must be decided one at a time: usually, one of them may change the value of a rule. */
  readonly serialCause: string | undefined;
  /**
   * Whether a rule may read other rows. A statement that has waited for a lock sees those as they were before the
   * wait, so such a rule needs a statement of its own, after the locks.
   */
  readonly readsOtherRows: boolean;
  /** Whether a write runs a trigger, a callback or a function that may change rows. */
  readonly runsUserCode: boolean;
  readonly locks: AdmitterLocks;
  /** Whether a transaction may change tables that `locks` does not cover. */
  readonly changesOtherTables: boolean;
  /** The user's only statement, if it is a prepared insert that reads no table, and so cannot tell when the balances change. */
  readonly blindInsert: string | undefined;
  /** Warnings about rows that the rules may not see, and balances that change without their check. */
  readonly warnings: readonly string[];
  readonly catalog: InspectedObjects & { readonly version: string };
};

type InspectedTarget = {
  readonly model: TableModel;
  readonly table: BalanceTable;
  readonly ids: IdsTable | undefined;
  readonly userWrites: UserWrites | undefined;
  readonly lockWaitMs?: number | undefined;
};

/** Inspects the catalog. No transaction may be open. */
export function inspectDependencies(
  session: QuerySession,
  target: InspectedTarget,
): Promise<Dependencies> {
  return inspectInTransaction(session, () => inspect(session, target), target.lockWaitMs);
}

async function inspect(
  session: QuerySession,
  { model, table, ids, userWrites }: InspectedTarget,
): Promise<Dependencies> {
  const names = ids === undefined ? [table.sql] : [table.sql, ids.sql];
  const [oids = []] = await session({
    text: "select unnest($1::regclass[])::oid::text",
    values: [names],
  });
  const ownTables = oids.map(([oid]) => oid ?? "");
  const [oid = ""] = ownTables;
  const reads = await findReads(session, table.rowExpressions.probe);
  const writes = await planWrites(session, userWrites, model.program.rules?.writes ?? []);
  const found = await findChanges(
    session,
    ownTables,
    writes,
    writes.map(({ text }) => text).join("\n"),
  );
  const changes =
    userWrites?.callback === undefined ? found : { ...found, opaque: "the write callback" };
  const serialCause =
    findSerialCause({ ...table, oid }, reads, changes) ??
    writes.find((each) => each.serialCause)?.serialCause;
  const readTables =
    reads.opaque === undefined ? await findSources(session, reads.relations) : "all";
  const { exclusive, shared } = chooseReadLocks(readTables, model.program.rules?.lock === "tables");
  const relations = [
    ...[reads, ...writes].flatMap((each) => each.relations),
    ...changes.tables.map((each) => each.oid),
  ];
  const reached = [...reads.functions, ...changes.functions];
  const code = [
    table.rowExpressions.source,
    ...writes.map(({ sql }) => sql),
    ...reached.map(({ definition }) => definition),
  ];
  const resolved = await findResolvedNames(session, code.join("\n"));
  const functions = [...new Set([...reached.map((each) => each.oid), ...resolved.functions])];
  const objects = { names, relations: [...new Set(relations)], functions, enums: resolved.enums };
  const [version] = await session(readCatalogVersion(objects));
  const [write, secondWrite] = writes;
  const isBlind =
    secondWrite === undefined &&
    userWrites?.statements[0]?.name !== undefined &&
    write?.relations.length === 1 &&
    !ownTables.includes(write.relations[0] ?? "") &&
    changes.functions.every((each) => each.relations.length === 0);
  const hasWritingCode = changes.opaque !== undefined || changes.writers.length > writes.length;
  return {
    serialCause,
    readsOtherRows: reads.opaque !== undefined || reads.relations.length > 0,
    runsUserCode: hasWritingCode || changes.tables.some(({ triggers }) => triggers.length > 0),
    locks: {
      // Writes may keep a total in every row. Two transactions would then compute it from stale rows, or deadlock.
      exclusive: serialCause === undefined ? exclusive : [...exclusive, oid],
      shared: [...shared, ...ownTables, ...listWritten(writes)],
    },
    changesOtherTables: hasWritingCode || changes.tables.some((each) => each.isThroughForeignKey),
    blindInsert: isBlind ? toEmbeddedInsert(write.sql) : undefined,
    warnings: [
      ...(await findFilteredTables(session, reads)).map(formatFilterWarning),
      ...changes.writers.flatMap(
        ({ label, sql }) => findBalanceWriteWarning(table, label, sql) ?? [],
      ),
    ],
    catalog: { ...objects, version: version?.[0]?.[0] ?? "" },
  };
}

function formatFilterWarning(name: string): string {
  return `Warning: row-level security may hide rows of ${name} from the rules, which would then admit too much. Give this role a policy for all of them, or read them in a "security definer" function.`;
}

async function planWrites(
  session: QuerySession,
  userWrites: UserWrites | undefined,
  sqls: readonly string[],
) {
  const writes = [];
  for (const [index, statement] of bindWrites(userWrites, [], 0).entries()) {
    const reach = await findReach(session, statement);
    const label = `the statement at /writes/${index}`;
    const sql = sqls[index] ?? "";
    const hazard = await findBatchHazard(session, statement, sql);
    const serialCause = hazard === undefined ? undefined : `${label} ${hazard}`;
    writes.push({ ...reach, label, sql, serialCause });
  }
  return writes;
}
