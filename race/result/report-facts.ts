// Facts that the text of a report uses, and that no stored result has.

import { deadlockCode } from "../database/sql-state.ts";
import { parseAwaitedRelation, type TablesByRelationName } from "../database/wait-context.ts";
import { listGraphNodes, type StepGraph } from "../search/graph.ts";
import { isExplicitStep } from "../sql/step-text.ts";
import type { Deadlock } from "./race-result.ts";

/** Lists the deadlocks of an interleaving for which PostgreSQL has named a known table. */
export function listDeadlocks(
  graph: StepGraph,
  interleaving: readonly number[],
  tables: TablesByRelationName | undefined,
): readonly Deadlock[] {
  const deadlocks: Deadlock[] = [];
  let edges = graph.steps;
  for (const [step, participant] of interleaving.entries()) {
    const edge = edges.find((each) => each.step.participantIndex === participant);
    for (const [call, response] of edge?.step.responses ?? []) {
      if (!("refused" in response) || response.refused !== deadlockCode) continue;
      const table = tables?.get(parseAwaitedRelation(response.context) ?? "");
      if (table) deadlocks.push({ step, call, table });
    }
    edges = edge?.next.steps ?? [];
  }
  return deadlocks;
}

/** Returns the oids of the relations that any step has accessed, or `undefined` if the footprint of a statement is unknown. */
export function findTouchedRelations(
  graphs: readonly StepGraph[],
): ReadonlySet<number> | undefined {
  const touched = new Set<number>();
  const edges = graphs.flatMap(listGraphNodes).flatMap(({ steps }) => steps);
  for (const { statement, observation } of new Set(edges.map(({ step }) => step))) {
    if (isExplicitStep(statement.text)) continue;
    if (observation === undefined) return undefined;
    for (const { dependsOnAll, reads, appends } of observation.accessSets) {
      if (dependsOnAll) return undefined;
      for (const oid of [...reads, ...appends]) touched.add(oid);
    }
  }
  return touched;
}

/** Returns a parameter with its bytes as PostgreSQL prints a `bytea`. */
export function withHexadecimalBytes(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withHexadecimalBytes);
  if (!ArrayBuffer.isView(value)) return value;
  return `\\x${Buffer.from(value.buffer, value.byteOffset, value.byteLength).toString("hex")}`;
}
