import { fromBigInt } from "../../../bosatsu/evaluate/int.ts";
import { isRowBound, isRowExpression, type RuleBound } from "../../rules/rules.ts";
import type { Dependencies } from "../commit/dependencies.ts";
import { hasInputConditions, selectInputFailures } from "../commit/input-conditions.ts";
import { quoteWithDollars } from "../commit/repeat-statements.ts";
import { listRowBounds } from "../commit/row-bounds.ts";
import type { GuardedWriter } from "../guarded/guarded-write.ts";
import { buildRowCheck } from "../guarded/row-check.ts";
import { toArrayLiteral } from "../session.ts";
import { formatUnits } from "../table/column-types.ts";
import { quoteColumns } from "../table/statements.ts";
import type { BalanceTable } from "../table/table.ts";
import type { FitChecks } from "./loop-sql.ts";
import { createLoopSql, createsRows, getValue } from "./operation-sql.ts";
import { formatIf, type Lines, undoIf } from "./plpgsql.ts";
import { variables } from "./variables.ts";

// The checks of the operation loop. They pass only if a step of `runSerially` would admit the operation without a warning.
// They may fail in any other case, because the solver judges each operation that is undone.

export function buildFitChecks(
  writer: GuardedWriter,
  dependencies: Dependencies,
  legCount: number,
): FitChecks {
  const { target, summedKeys } = writer;
  const { table } = target;
  const { rules } = writer.tables;
  const { serialCause, userCode, reach, writePlan } = dependencies;
  const { totals, delta, balanceBefore, fromRows } = createLoopSql(target);
  const later = listRowBounds(target).flatMap(({ bound, isAfter }) =>
    isAfter && serialCause !== undefined ? [bound] : [],
  );
  const bounds = rules.bounds.filter((bound) => !later.includes(bound));
  // A new row may have been inserted with its final balance.
  const row = createsRows(target) ? { ...totals, balance: balanceBefore } : totals;
  const fits = buildRowCheck({ rules, table }, { formatKeys, bounds, row });
  const mayChangeBalances = userCode === "writers" || writePlan.observesBalances;
  // An update that has waited sees other rows as they were before the wait.
  const needsLocks =
    (bounds.some(isRowBound) || rules.conditions.length > 0) && reach.readsOtherRows;
  const inputChecks = formatInputChecks(table, legCount);
  const readsBalances =
    inputChecks.length > 0 ||
    mayChangeBalances ||
    needsLocks ||
    reach.hasChildTables ||
    summedKeys.size > 0 ||
    createsRows(target);
  const hasMisfit = `exists (select ${fromRows(variables.keys)} and (${fits}) is not true)`;
  const statements = [
    ...inputChecks,
    ...undoIf(hasMisfit, "misfit"),
    ...rules.bounds.flatMap((bound) => formatSumCheck(bound, table.scale)),
  ];
  const isIntended = `a.${quoteColumns(table).balance} = ${balanceBefore} + ${delta}`;
  const verifyBalances = undoIf(
    `(select count(*) ${fromRows(variables.scope)} and ${isIntended}) <> cardinality(${variables.names})`,
    "doubt",
  );
  return {
    readsBalances,
    hasMisfit,
    evaluateInput: inputChecks.slice(0, 1),
    before: readsBalances ? { statements } : { condition: fits },
    after: [
      ...(mayChangeBalances ? verifyBalances : []),
      ...formatLaterCheck(writer, dependencies),
    ],
  };
}

/** Checks the input conditions. They come first, so that the report on a misfit has their result. */
function formatInputChecks(table: BalanceTable, legCount: number): Lines {
  if (!hasInputConditions(table)) return [];
  return [
    `${variables.failed} := ${selectInputFailures(table, getValue("legs"), legCount)};`,
    ...undoIf(`json_array_length(${variables.failed}) > 0`, "misfit"),
  ];
}

function formatKeys(keys: readonly string[]): string {
  return quoteWithDollars(toArrayLiteral(keys));
}

/** Checks a sum that the operation touches, unless it moves away from the limit. All keys of the sum are in its scope. */
function formatSumCheck({ kind, limit, sumOf }: RuleBound, scale: number): Lines {
  if (sumOf === undefined || isRowExpression(limit)) return [];
  const members = `${formatKeys(sumOf)}::text[]`;
  const beyond = kind === "at_least" ? ">" : "<";
  const fits = `select sum(delta) ${beyond} 0 or sum((${variables.before} ->> name)::numeric + delta) ${beyond}= ${formatUnits(fromBigInt(limit), scale)}
      from (select name, coalesce(credits, 0) - coalesce(debits, 0) as delta
        from unnest(${variables.names}, ${variables.debits}, ${variables.credits}) as n (name, debits, credits)) as changes
      join unnest(${members}) as name using (name)`;
  const isTouched = `${variables.names}[1:cardinality(${variables.keys})] && ${members}`;
  return formatIf(isTouched, undoIf(`(${fits}) is not true`, "misfit"));
}

/** Checks the limits on the rows as the writes have left them, if the writes can move a limit or a row is new. */
function formatLaterCheck(
  { target, tables: { rules } }: GuardedWriter,
  { serialCause }: Dependencies,
): Lines {
  const { table } = target;
  const bounds = rules.bounds.filter((bound) => isRowBound(bound) && bound.check !== "before");
  if (bounds.length === 0) return [];
  const { fromRows, selectRows } = createLoopSql(target);
  // With totals of zero, the balance itself must be within the limits.
  const row = { key: table.key.text, debits: "0", credits: "0" };
  const holds = buildRowCheck(
    { rules, table },
    { formatKeys, bounds, row, testsConditions: false },
  );
  const check = undoIf(
    `exists (select ${fromRows(variables.keys)} and (${holds}) is not true)`,
    "misfit",
    [`${variables.after} := ${selectRows(variables.scope)};`],
  );
  return serialCause === undefined
    ? formatIf(`cardinality(${variables.newNames}) > 0`, check)
    : check;
}
