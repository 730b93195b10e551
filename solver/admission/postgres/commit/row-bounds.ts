import { isRowBound } from "../../rules/rules.ts";
import type { BalanceTable } from "../table/table.ts";
import type { TableModel } from "./model.ts";

type BoundedTable = { readonly model: TableModel; readonly table: BalanceTable };

/** Lists the bounds that depend on the row, and whether each is checked only after the writes. */
export function listRowBounds({ model, table }: BoundedTable) {
  return (model.program.rules?.bounds ?? []).filter(isRowBound).map((bound, index) => {
    const { check = table.rowExpressions.bounds[index]?.isShared ? "after" : "before" } = bound;
    return { bound, index, isAfter: check === "after" };
  });
}
