import type { FailureAnalysis } from "./analysis.ts";
import type { Dependency } from "./dependencies.ts";
import type { TracedExchange } from "./exchanges.ts";
import type { Anomaly, Conflict, ConflictRole } from "./types.ts";
import type { Write } from "./writes.ts";

export type FindingPart = readonly [TracedExchange, ConflictRole];

/** A conflict, in terms of the analysis. */
export type Finding = {
  readonly anomaly?: Anomaly;
  readonly tables: readonly number[];
  readonly key?: Conflict["key"];
  /** The most important part comes first. */
  readonly parts: readonly FindingPart[];
  readonly staleReads?: readonly TracedExchange[];
  /** The columns of the first table whose update is lost. */
  readonly lostColumns?: readonly number[];
};

export function toReadPart({ race }: FailureAnalysis, dependency: Dependency): FindingPart {
  const { read, kind, other, serialResponse } = dependency;
  return [read, { kind, other: race.transactions[other] ?? "", serialResponse }];
}

export function toWritePart({ exchange, commitStep }: Write): FindingPart {
  const isSeparate = commitStep !== exchange.step;
  return [exchange, { kind: "write", commitStep: isSeparate ? commitStep + 1 : undefined }];
}

/** Returns the column values by which a statement selects rows of a table. */
export function getKey(
  { race }: FailureAnalysis,
  { access }: TracedExchange,
  table: number,
): Conflict["key"] {
  const [reference, another] = access.references.filter((use) => use.table === table);
  if (reference === undefined || another !== undefined) return [];
  return reference.conditions.flatMap(({ column, values: [value, ...others] }) =>
    value === undefined || others.length > 0
      ? []
      : [[race.tables[table]?.columns[column] ?? "", value] as const],
  );
}
