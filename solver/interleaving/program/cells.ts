import type { Evaluation } from "../../bosatsu/evaluate/evaluate.ts";
import { valueToJson } from "../../bosatsu/evaluate/value-to-json.ts";
import type { ValueTypes } from "../../bosatsu/evaluate/value-types.ts";
import type { CheckedPackage } from "../../bosatsu/tree/checked.ts";
import type { Type } from "../../bosatsu/tree/type.ts";
import type { Value } from "../../bosatsu/tree/value.ts";
import { type Cell, ioPackage, isCell } from "../../program/actions.ts";
import {
  type ExportedValue,
  getDefinitionLocation,
  getTypeArguments,
  isClosed,
} from "../../program/exported.ts";
import { createSourceError } from "../../program/input-error.ts";
import { type ResultJson, toResultJson } from "../../program/result-json.ts";
import { createShapeInterner } from "./shape-id.ts";

/**
 * A cell (a shared mutable variable) of the program. Each distinct value that it holds is interned and gets an integer
 * id.
 */
export type SharedCell = {
  readonly cell: Cell;
  readonly name: string;
  readonly valueType: Type;
  readonly exported: ExportedValue;
  /** Returns the id of a value. Values with equal JSON get the same id. */
  readonly intern: (value: Value) => number;
  readonly valueOf: (valueId: number) => Value;
  readonly toJson: (valueId: number) => ResultJson;
};

/** Returns the cells that are top-level values, exported or not, in the order of their definitions. */
export function findCells(
  packages: readonly CheckedPackage[],
  evaluation: Evaluation,
  types: ValueTypes,
): readonly SharedCell[] {
  const cells: SharedCell[] = [];
  for (const exported of packages.flatMap(findTopLevelCells)) {
    const cell = evaluation.value(exported.package.resolved.name, exported.global);
    if (!isCell(cell)) throw new TypeError(`${exported.name} is no cell`);
    if (cells.some((existing) => existing.cell === cell)) continue;
    if (cells.some(({ name }) => name === cell.name)) {
      throw createSourceError(
        exported.location,
        `Two cells are named "${cell.name}".`,
        "Rename one: scenarios and results identify cells by name.",
      );
    }
    cells.push(createSharedCell(cell, exported, types));
  }
  return cells;
}

function findTopLevelCells(checkedPackage: CheckedPackage): readonly ExportedValue[] {
  return checkedPackage.resolved.values.flatMap(({ tag, name }) => {
    const type = checkedPackage.valueTypes.get(name);
    if (tag !== "value" || type === undefined) return [];
    const [valueType] = getTypeArguments(type, ioPackage, "Cell") ?? [];
    if (valueType === undefined || !isClosed(valueType)) return [];
    return [
      {
        package: checkedPackage,
        name,
        global: name,
        type,
        location: getDefinitionLocation(checkedPackage, name),
      },
    ];
  });
}

function createSharedCell(cell: Cell, exported: ExportedValue, types: ValueTypes): SharedCell {
  const [valueType] = getTypeArguments(exported.type, ioPackage, "Cell") ?? [];
  if (valueType === undefined) throw new TypeError(`${exported.name} has no type of a cell`);
  const idsByJson = new Map<string, number>();
  // Encoding a value as JSON costs more than most steps, so look it up by its structure first.
  const getShapeId = createShapeInterner();
  const idsByShape = new Map<number, number>();
  const values: Value[] = [];
  const getValue = (valueId: number): Value => {
    const value = values[valueId];
    if (value === undefined) throw new Error(`the cell "${cell.name}" never held a ${valueId}`);
    return value;
  };
  return {
    cell,
    name: cell.name,
    valueType,
    exported,
    valueOf: getValue,
    intern: (value) => {
      const shapeId = getShapeId(value);
      const cachedId = shapeId === undefined ? undefined : idsByShape.get(shapeId);
      if (cachedId !== undefined) return cachedId;
      const json = valueToJson(value, valueType, types);
      if (!json.ok) {
        throw createSourceError(
          exported.location,
          `Two states cannot be compared: ${json.error.message}, which the cell "${cell.name}" holds.`,
        );
      }
      const valueId = idsByJson.get(json.value) ?? values.length;
      if (valueId === values.length) {
        idsByJson.set(json.value, valueId);
        values.push(value);
      }
      if (shapeId !== undefined) idsByShape.set(shapeId, valueId);
      return valueId;
    },
    toJson: (valueId) => toResultJson(getValue(valueId), valueType, types),
  };
}
