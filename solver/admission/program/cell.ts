import { isSameType } from "../../bosatsu/check/types/same-type.ts";
import type { Evaluation } from "../../bosatsu/evaluate/evaluate.ts";
import type { CheckedPackage } from "../../bosatsu/tree/checked.ts";
import type { Type } from "../../bosatsu/tree/type.ts";
import { type Cell, ioPackage, isCell } from "../../program/actions.ts";
import { type ExportedValue, getExportedValues, getTypeArguments } from "../../program/exported.ts";
import { createSourceError } from "../../program/input-error.ts";
import type { Specification } from "./specification.ts";

/** The cell (a mutable variable of the program) that holds the state, and the export that defines it. */
export type StateCell = { readonly cell: Cell; readonly exported: ExportedValue };

export function findCell(
  packages: readonly CheckedPackage[],
  evaluation: Evaluation,
  specification: Specification,
): StateCell {
  const cells = getExportedValues(packages).flatMap(
    (exported): readonly (StateCell & { contentType: Type })[] => {
      const [contentType] = getTypeArguments(exported.type, ioPackage, "Cell") ?? [];
      if (contentType === undefined) return [];
      const cell = evaluation.value(exported.package.resolved.name, exported.global);
      return isCell(cell) && cell.name === specification.cell
        ? [{ cell, exported, contentType }]
        : [];
    },
  );
  const [first, second] = cells;
  if (first === undefined) {
    throw createSourceError(
      specification.location,
      `The specification names the cell "${specification.cell}", but no package exports a cell of that name.`,
      "Export the cell from the handlers' package.",
    );
  }
  if (second !== undefined && second.cell !== first.cell) {
    throw createSourceError(
      second.exported.location,
      `Two cells are named "${specification.cell}".`,
    );
  }
  if (!isSameType(first.contentType, specification.state)) {
    throw createSourceError(
      first.exported.location,
      `The cell "${specification.cell}" has a different type from the state in the specification.`,
      "Use the same type for both.",
    );
  }
  return first;
}
