// Chooses the statements that the pause pass tries, from a finished search and without a further run.

import { intersects } from "../database/footprint.ts";
import type { RaceSchema } from "../database/schema.ts";
import { changesTable, type ExecutedStep } from "../scheduler/executed-step.ts";
import { describeStatement } from "../sql/describe.ts";
import { findStatementHazards, listCalledNames } from "../sql/hazards.ts";
import { toStatementShape } from "../sql/literals.ts";
import { mayLockUncountedRows } from "../sql/uncounted-rows.ts";
import type { StepGraph } from "./graph.ts";

/** A state in which two statements on several rows can run next, and the second would wait for a row of the first. */
export type Meeting = {
  /** The calls that take the steps up to that state. */
  readonly path: readonly number[];
  /** Each statement as it runs alone from that state. */
  readonly pair: readonly [ExecutedStep, ExecutedStep];
};

/** The steps that lead to a state, from the last to the first. */
type Trail = { readonly step: ExecutedStep; readonly before: Trail } | undefined;

/** Lists the meetings of a graph. A pair is listed again if other commits precede it, since they can change its rows. */
export function listMeetings(graph: StepGraph, schema: RaceSchema): readonly Meeting[] {
  const meetings = new Map<string, Meeting>();
  const trails = new Map<StepGraph, Trail>([[graph, undefined]]);
  for (const [node, trail] of trails) {
    for (const { step, next } of node.steps)
      if (!trails.has(next)) trails.set(next, { step, before: trail });
    for (const pair of listPairs(node, schema)) {
      const steps = listSteps(trail);
      const key = toKey(steps, pair);
      if (!meetings.has(key)) meetings.set(key, { path: steps.map(getCall), pair });
    }
  }
  return [...meetings.values()];
}

function listPairs({ steps }: StepGraph, schema: RaceSchema): readonly Meeting["pair"][] {
  return steps.flatMap(({ step: first, next }) => {
    const waiters = next.steps
      .filter(({ step }) => waitsForRow(step))
      .map(({ step }) => getCall(step));
    return steps
      .filter(({ step }) => step !== first && waiters.includes(getCall(step)))
      .map(({ step: second }) => [first, second] as const)
      .filter((pair) => pair.some((step) => mayLockSeveralRows(step, schema)))
      .filter((pair) => pair.every((step) => mayLockSeveralRows(step, schema) || checksKeys(step)))
      .filter(() => !mayNoticeGate(first, schema));
  });
}

function waitsForRow({ observation }: ExecutedStep): boolean {
  return observation?.sessions[0]?.hazards.has("row wait") === true;
}

/** A wrong yes only costs some runs. */
function mayLockSeveralRows(step: ExecutedStep, { code, relations }: RaceSchema): boolean {
  const { statement, responses, observation } = step;
  const response = responses.find(([call]) => call === getCall(step))?.[1];
  if (response === undefined || "refused" in response) return false;
  const { kind } = describeStatement(statement.text);
  if (kind !== "query") return kind === "other";
  const { dependsOnAll = true, writes = new Set<number>() } = observation?.accessSets[0] ?? {};
  // A delete or an update can cascade to another table.
  const tableCount = [...writes].filter((oid) => relations.get(oid)?.kind === "r").length;
  return (
    Number(/\d+$/.exec(response.done)?.[0]) > 1 ||
    tableCount > 1 ||
    mayLockUncountedRows(statement.text) ||
    listCalledNames(statement.text).some((name) => code.ownFunctions.get(name)) ||
    (dependsOnAll ? code.queriesOnWrite.size > 0 : intersects(writes, code.queriesOnWrite))
  );
}

/** Returns whether a statement checks foreign keys, for which it locks other rows even if it writes only one. */
function checksKeys({ observation }: ExecutedStep): boolean {
  return (observation?.accessSets[0]?.keyShareLocks.size ?? 0) > 0;
}

/** Returns whether a statement, or code that it reaches, may do something other than wait for a locked row. */
function mayNoticeGate({ statement, observation }: ExecutedStep, { code }: RaceSchema): boolean {
  const { dependsOnAll = true, reads } = observation?.accessSets[0] ?? {};
  const reached = [...code.onRead, ...code.onWrite].filter(
    ([oid]) => dependsOnAll || reads?.has(oid),
  );
  return [
    findStatementHazards({ text: statement.text, values: statement.parameters }, code.functions),
    ...reached.map(([, hazards]) => hazards),
  ].some((hazards) => hazards.has("lock test") || hazards.has("lock timeout"));
}

function listSteps(trail: Trail): readonly ExecutedStep[] {
  const steps: ExecutedStep[] = [];
  for (let rest = trail; rest !== undefined; rest = rest.before) steps.push(rest.step);
  return steps.reverse();
}

/** Identifies a meeting by the position and the shape of its statements, and by the calls that have committed changes. */
function toKey(steps: readonly ExecutedStep[], pair: Meeting["pair"]): string {
  const commits = steps.filter((step) =>
    step.observation?.committed?.after.some((_, table) => changesTable(step, table)),
  );
  const statements = pair.map((step) => [
    getCall(step),
    steps.filter((earlier) => getCall(earlier) === getCall(step)).length,
    toStatementShape(step.statement.text),
  ]);
  return JSON.stringify([statements, commits.map(getCall).sort()]);
}

function getCall({ participantIndex }: ExecutedStep): number {
  return participantIndex;
}
