import type { Evaluation } from "../../bosatsu/evaluate/evaluate.ts";
import type { MeterOptions } from "../../bosatsu/evaluate/step-meter.ts";
import type { CheckedPackage } from "../../bosatsu/tree/checked.ts";
import { createEvaluation } from "../../program/evaluation.ts";
import { findHandlers, type Handler } from "../../program/handlers.ts";
import type { Rules } from "../rules/rules.ts";
import { type BalanceView, createBalanceView } from "./balances.ts";
import { findCell, type StateCell } from "./cell.ts";
import { checkDeclaredInputs } from "./declared-inputs.ts";
import { findSpecification, type Specification } from "./specification.ts";
import { createWriteCheck } from "./writers.ts";

/** A specification and its handlers, checked against each other. */
export type AdmissionProgram = {
  readonly packages: readonly CheckedPackage[];
  readonly evaluation: Evaluation;
  readonly specification: Specification;
  readonly handlers: ReadonlyMap<string, Handler>;
  /** The mutable variable that holds the state. */
  readonly cell: StateCell;
  readonly balances: BalanceView;
  /** The names of the handlers that can write the state cell. */
  readonly writers: ReadonlySet<string>;
  /** The JSON rules that the program was generated from. They, not the specification, then give the effects. */
  readonly rules: Rules | undefined;
};

/**
 * Assembles the program from compiled packages, including the library. `userPackages` are the ones that the user
 * supplied. `limits` restricts the resources of each function call. Throws if the packages are inconsistent with each
 * other.
 */
export function loadProgram(
  packages: readonly CheckedPackage[],
  userPackages: readonly CheckedPackage[],
  limits: MeterOptions = {},
  rules?: Rules,
): AdmissionProgram {
  const evaluation = createEvaluation(packages, limits);
  const specification = findSpecification(userPackages, evaluation);
  const handlers = findHandlers(userPackages, evaluation);
  checkDeclaredInputs(userPackages, handlers);
  const cell = findCell(userPackages, evaluation, specification);
  const { exported } = cell;
  const mayWrite = createWriteCheck(
    packages,
    { package: exported.package.resolved.name, name: exported.global },
    specification.state,
  );
  const writers = [...handlers].filter(([, handler]) =>
    mayWrite({ package: handler.exported.package.resolved.name, name: handler.exported.global }),
  );
  return {
    packages,
    evaluation,
    specification,
    handlers,
    cell,
    rules,
    balances: createBalanceView(specification.view, evaluation),
    writers: new Set(writers.map(([name]) => name)),
  };
}
