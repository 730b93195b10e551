import { type ResolvedStep, walkInterleaving } from "@receipts/formats/solver/race-graph.ts";
import { findPausedStep } from "../paused-step.ts";
import type { RaceResult } from "../race-result.ts";
import type { RaceFailure } from "../verdict.ts";
import { type Dependency, listDependencies } from "./dependencies.ts";
import { type TracedExchange, traceExchanges } from "./exchanges.ts";
import { listSerialExecutions } from "./executions.ts";
import type { Anomaly, ConflictRole, Diagnosis } from "./types.ts";
import { findWindow, type StepWindow } from "./window.ts";
import { listWrites, type Write } from "./writes.ts";

/** The facts about a failure's simplest interleaving from which the diagnosis and the folded trace are derived. */
export type FailureAnalysis = RaceFailure & {
  readonly race: RaceResult;
  readonly steps: readonly ResolvedStep[];
  /** One for each step. */
  readonly exchanges: readonly TracedExchange[];
  /** For each table, the columns that identify a row, if they are known. */
  readonly keys: readonly (readonly number[])[];
  readonly writes: readonly Write[];
  readonly dependencies: readonly Dependency[];
  readonly window: StepWindow | undefined;
  /** The index of the statement that the pause pass has stopped between two rows. */
  readonly pausedStep: number | undefined;
  readonly serial: ReturnType<typeof listSerialExecutions>;
};

export type FindingPart = readonly [TracedExchange, ConflictRole];

/** A conflict, in terms of the analysis. */
export type Finding = {
  readonly anomaly?: Anomaly;
  readonly tables: readonly number[];
  readonly contested?: Diagnosis["contested"];
  readonly key?: Diagnosis["key"];
  /** The most important part comes first. */
  readonly parts: readonly FindingPart[];
  readonly staleReads?: readonly TracedExchange[];
  /** The columns of the first table whose update is lost. */
  readonly lostColumns?: readonly number[];
};

export function analyzeFailure(race: RaceResult, failure: RaceFailure): FailureAnalysis {
  const { pass, outcome } = failure;
  const steps = walkInterleaving(race, pass.start, outcome.clearest);
  const exchanges = traceExchanges(race, steps);
  const keys = getRowKeys(race, exchanges);
  const writes = listWrites(race, steps, exchanges, keys);
  const pausedStep = pass.undecidedCode === "pause_pass" ? findPausedStep(steps) : undefined;
  // A window lies between two steps, and a pause lies inside one.
  const window = pausedStep === undefined ? findWindow(race, failure, steps) : undefined;
  const facts = { race, pass, exchanges, writes, window, pausedStep };
  // The pause pass has no serial order, although its steps look like one if the paused statement is the last of its call.
  const serial =
    pausedStep === undefined
      ? listSerialExecutions(race, pass)
      : { executions: [], isComplete: false };
  return { ...facts, outcome, steps, keys, dependencies: listDependencies(facts), serial };
}

/** Returns a dependency's read and the write that explains it. */
export function toParts({ race }: FailureAnalysis, dependency: Dependency): readonly FindingPart[] {
  const { read, kind, other, serialResponse, write } = dependency;
  const role = { kind, other: race.transactions[other] ?? "", serialResponse };
  return [[read, role], toWritePart(write)];
}

export function toWritePart({ exchange, commitStep }: Write): FindingPart {
  const isSeparate = commitStep !== exchange.step;
  return [exchange, { kind: "write", commitStep: isSeparate ? commitStep + 1 : undefined }];
}

export function toPlainPart(exchange: TracedExchange): FindingPart {
  return [exchange, { kind: "statement" }];
}

/** Returns the column values by which a statement selects rows of a table. */
export function getKey(
  { race }: FailureAnalysis,
  { access }: TracedExchange,
  table: number,
): Diagnosis["key"] {
  const [reference, another] = access.references.filter((use) => use.table === table);
  if (reference === undefined || another !== undefined) return [];
  return reference.conditions.flatMap(({ column, values: [value, ...others] }) =>
    value === undefined || others.length > 0
      ? []
      : [[race.tables[table]?.columns[column] ?? "", value] as const],
  );
}

/** Returns the primary keys. One that a statement assigns does not identify a row across its versions. */
function getRowKeys({ tables }: RaceResult, exchanges: readonly TracedExchange[]) {
  const references = exchanges.flatMap(({ access }) => access.references);
  return tables.map(({ primaryKey }, table) => {
    const assigned = references.flatMap((use) => (use.table === table ? use.assignedColumns : []));
    return assigned.some((column) => primaryKey.includes(column)) ? [] : primaryKey;
  });
}
