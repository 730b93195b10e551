import type { Json } from "@receipts/formats/json/canonical-json.ts";
import { decodeScenario, type Scenario } from "@receipts/formats/solver/scenario.ts";
import type { Evaluation } from "../../bosatsu/evaluate/evaluate.ts";
import type { MeterOptions } from "../../bosatsu/evaluate/step-meter.ts";
import { valueFromJson } from "../../bosatsu/evaluate/value-from-json.ts";
import { createValueTypes, type ValueTypes } from "../../bosatsu/evaluate/value-types.ts";
import type { CheckedPackage } from "../../bosatsu/tree/checked.ts";
import { ioPackage } from "../../program/actions.ts";
import { createEvaluation } from "../../program/evaluation.ts";
import { findHandlers, type Handler } from "../../program/handlers.ts";
import { createPointerError, InputError } from "../../program/input-error.ts";
import { type ResultJson, toResultJson } from "../../program/result-json.ts";
import { findCells, type SharedCell } from "./cells.ts";
import { createReferencePredicate } from "./global-references.ts";
import { findProperties, type ModelProperty } from "./properties.ts";
import { createProgramStepper, type ProgramStepper } from "./stepper.ts";

/** A program and a scenario, ready to be explored. */
export type InterleavingModel = {
  readonly operations: readonly ModelOperation[];
  readonly cells: readonly SharedCell[];
  /** For each cell, the interned id of its initial value. */
  readonly initial: Int32Array;
  readonly properties: readonly ModelProperty[];
  readonly stepper: ProgramStepper;
  /** Whether some operation may block until another one changes a cell. */
  readonly canBlock: boolean;
};

type ModelOperation = {
  readonly id: string;
  readonly handler: string;
  readonly input: ResultJson;
  /** The index of the operation's symmetry class. Operations with the same handler and input share a class. */
  readonly class: number;
  /** The operation's position (the id of its continuation) before its first step. */
  readonly start: number;
  /** Returns whether the operation's code references the cell with this index. */
  readonly referencesCell: (cell: number) => boolean;
};

/** Builds the model. Throws if the scenario does not match the sources. */
export function loadModel(
  packages: readonly CheckedPackage[],
  userPackages: readonly CheckedPackage[],
  scenarioText: string,
  limits: MeterOptions = {},
): InterleavingModel {
  const scenario = readScenario(scenarioText);
  const evaluation = createEvaluation(packages, limits);
  const types = createValueTypes(packages, evaluation);
  const cells = findCells(userPackages, evaluation, types);
  const stepper = createProgramStepper(cells, evaluation);
  const program = { packages, userPackages, evaluation, types, cells, stepper };
  const handlers = findHandlers(userPackages, evaluation);
  const operations = buildOperations(program, handlers, scenario);
  return {
    operations,
    cells,
    initial: buildInitialState(program, scenario),
    properties: selectProperties(program, scenario),
    stepper,
    canBlock: scenario.operations.some(({ operation }) => {
      const handler = handlers.get(operation);
      return (
        handler !== undefined &&
        createHandlerReferencePredicate(handler, packages)({ package: ioPackage, name: "await" })
      );
    }),
  };
}

type LoadedProgram = {
  readonly packages: readonly CheckedPackage[];
  readonly userPackages: readonly CheckedPackage[];
  readonly evaluation: Evaluation;
  readonly types: ValueTypes;
  readonly cells: readonly SharedCell[];
  readonly stepper: ProgramStepper;
};

function readScenario(text: string): Scenario {
  const decoded = decodeScenario(text);
  if (decoded.ok) return decoded.value;
  const { position, pointer, message } = decoded.error;
  const location =
    position === undefined
      ? ({ tag: "input pointer", pointer } as const)
      : ({ tag: "input text", ...position } as const);
  throw new InputError({ origin: location, message, hint: undefined });
}

function createHandlerReferencePredicate(
  { exported }: Handler,
  packages: readonly CheckedPackage[],
): ReturnType<typeof createReferencePredicate> {
  const { package: checked, global } = exported;
  return createReferencePredicate({ package: checked.resolved.name, name: global }, packages);
}

function buildOperations(
  { packages, evaluation, types, cells, stepper }: LoadedProgram,
  handlers: ReadonlyMap<string, Handler>,
  scenario: Scenario,
): readonly ModelOperation[] {
  const classes = new Map<string, Pick<ModelOperation, "class" | "start">>();
  return scenario.operations.map(({ id, operation, input }, index) => {
    const handler = handlers.get(operation);
    if (handler === undefined) {
      throw createPointerError(
        `/operations/${index}/operation`,
        `there is no handler ${JSON.stringify(operation)}`,
        `The handlers are ${[...handlers.keys()].join(", ")}.`,
      );
    }
    const value = valueFromJson(input, handler.input, types);
    if (!value.ok) {
      const [firstProblem] = value.error;
      if (firstProblem === undefined) throw new Error("an input was refused without a problem");
      throw createPointerError(
        `/operations/${index}/input${firstProblem.pointer}`,
        firstProblem.message,
      );
    }
    const inputJson = toResultJson(value.value, handler.input, types);
    const key = JSON.stringify([operation, inputJson]);
    const symmetryClass = classes.get(key) ?? {
      class: classes.size,
      start: stepper.start(evaluation.call(handler.run, value.value), handler.exported.location),
    };
    classes.set(key, symmetryClass);
    const isReferenced = createHandlerReferencePredicate(handler, packages);
    return {
      id,
      handler: operation,
      input: inputJson,
      ...symmetryClass,
      referencesCell: (cell) => {
        const { exported } = cells[cell] ?? {};
        return (
          exported !== undefined &&
          isReferenced({ package: exported.package.resolved.name, name: exported.global })
        );
      },
    };
  });
}

function buildInitialState({ cells, types }: LoadedProgram, { initial }: Scenario): Int32Array {
  for (const name of initial.keys()) {
    if (!cells.some((cell) => cell.name === name)) {
      throw createPointerError(
        `/initial/${name}`,
        `there is no cell ${JSON.stringify(name)}`,
        `The cells are ${cells.map((cell) => cell.name).join(", ")}.`,
      );
    }
  }
  return Int32Array.from(cells, ({ name, valueType, cell, intern }) => {
    const json = initial.get(name);
    if (json === undefined) return intern(cell.initial);
    const value = valueFromJson(json, valueType, types);
    if (value.ok) return intern(value.value);
    const [firstProblem] = value.error;
    throw createPointerError(
      `/initial/${name}${firstProblem?.pointer ?? ""}`,
      firstProblem?.message ?? "",
    );
  });
}

function selectProperties(
  { userPackages, evaluation }: LoadedProgram,
  { properties: requested }: Scenario,
): readonly ModelProperty[] {
  const allProperties = findProperties(userPackages, evaluation);
  for (const [index, name] of (requested ?? []).entries()) {
    if (allProperties.some((property) => property.name === name)) continue;
    throw createPointerError(
      `/properties/${index}`,
      `there is no property ${JSON.stringify(name)}`,
      `The properties are ${allProperties.map((property) => property.name).join(", ")}.`,
    );
  }
  return allProperties.filter(({ name }) => requested === undefined || requested.includes(name));
}

/** Returns each cell's name and value, in the form that the result file uses. */
export function formatCellValues(
  cells: readonly SharedCell[],
  valueIds: Int32Array,
): { cell: string; value: Json & ResultJson }[] {
  return cells.map(({ name, toJson }, index) => ({
    cell: name,
    value: toJson(valueIds[index] ?? 0),
  }));
}
