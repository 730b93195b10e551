import { fromBigInt } from "../../../bosatsu/evaluate/int.ts";
import { isRowBound, isRowExpression, type RuleBound, type Rules } from "../../rules/rules.ts";
import { canConflateKeys, formatUnits } from "../table/column-types.ts";
import { quoteColumns } from "../table/statements.ts";
import type { BalanceTable } from "../table/table.ts";

type RowTestOptions = {
  /** Returns SQL for a list of keys that a bound names. */
  readonly formatKeys: (keys: readonly string[]) => string;
  /** Some of the rules' bounds. The default is all. */
  readonly bounds?: readonly RuleBound[];
  readonly testsConditions?: boolean;
};

/**
 * Returns the condition under which the transaction would admit every operation on the row `a`. It reads the row's
 * `KeyTotals` from `yichus_key`, `yichus_debits` and `yichus_credits`.
 */
export function buildRowTest(
  { rules, table }: { readonly rules: Rules; readonly table: BalanceTable },
  { formatKeys, bounds = rules.bounds, testsConditions = true }: RowTestOptions,
): string {
  const { key, balance } = quoteColumns(table);
  const keyText = `yichus_key::text collate "C"`;
  const isAmong = (keys: readonly string[]): string =>
    `${keyText} = any(${formatKeys(keys)}::text[])`;
  const tests = [
    table.balance.type === "numeric"
      ? `a.${balance} = round(a.${balance}, ${table.scale}) and abs(a.${balance}) < 'Infinity'`
      : `a.${balance} is not null`,
  ];
  if (table.keyColumns.some(canConflateKeys)) tests.push(`${key.text} collate "C" = ${keyText}`);
  const rowBounds = rules.bounds.filter(isRowBound);
  for (const bound of bounds.filter(({ sumOf }) => sumOf === undefined)) {
    const expressions = table.rowExpressions.bounds[rowBounds.indexOf(bound)];
    const alternatives = [
      formatBoundTest(table, bound, expressions?.limit),
      `${bound.kind === "at_least" ? "yichus_debits" : "yichus_credits"} is null`,
      ...(expressions === undefined ? [] : [expressions.isExempt]),
      ...(bound.key === undefined ? [] : [`not ${isAmong([bound.key])}`]),
      ...(Array.isArray(bound.except) ? [isAmong(bound.except)] : []),
    ];
    tests.push(`(${alternatives.join(" or ")})`);
  }
  const conditionTests = rules.conditions.map(({ on }, index) => {
    const total = on === "takes" ? "yichus_debits" : "yichus_credits";
    const condition = table.rowExpressions.conditions[index];
    return on === undefined ? condition : `(${condition} or ${total} is null)`;
  });
  return [...tests, ...(testsConditions ? conditionTests : [])].join("\n      and ");
}

/** Formats the escrow test. `rowLimit` is in minor units, and fails the test if it is not a finite number. */
function formatBoundTest(
  table: BalanceTable,
  { kind, limit }: RuleBound,
  rowLimit: string | undefined,
): string {
  const { balance } = quoteColumns(table);
  const [extreme, comparison] =
    kind === "at_least"
      ? [`a.${balance} - yichus_debits`, ">="]
      : [`a.${balance} + yichus_credits`, "<="];
  if (!isRowExpression(limit))
    return `${extreme} ${comparison} ${formatUnits(fromBigInt(limit), table.scale)}`;
  const finiteLimit = `nullif(nullif(nullif(${rowLimit}, 'NaN'), 'Infinity'), '-Infinity')`;
  return `(${extreme}) * ${10n ** BigInt(table.scale)} ${comparison} ${finiteLimit}`;
}
