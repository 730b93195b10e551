// Each statement of a volatile function, a `do` block or a query text takes its own snapshot and locks, so another call can act
// between two of them. In the function pass, a statement stops at each such place, and its rest is a further step.

import type { RaceResponse } from "@receipts/formats/solver/race.ts";
import { shortenMiddle } from "../common/abridge.ts";
import { pauseVisitsMax } from "../common/limits.ts";
import { gateKeys, readPausePoint, skipKey } from "../database/function-pauses.ts";
import { formatPauseCall, type PausableCode, type PausePoint } from "../database/pausable-code.ts";
import type { QueryResponse, StatementReply } from "../database/session.ts";
import { readCodeStatements } from "../sql/code-statements.ts";
import { describeStatement } from "../sql/describe.ts";
import { toStatementShape } from "../sql/literals.ts";
import { addTextPauses } from "../sql/pause-points.ts";
import { usesSharedState } from "../sql/shared-access.ts";
import type { RaceDatabaseState } from "./database-state.ts";
import type { FunctionPauses, StatementRequest } from "./participant.ts";

/** The text of the step in which a paused statement goes on. The call does not send it. */
export const resumedFunctionText = "-- continues";

/** How the response of a paused statement begins. Results store it. */
const functionPausePrefix = "pauses in ";

/** The width of the statement in that response, in characters. */
const statementWidth = 60;

/** Returns whether a response, also a stored one, is that of a statement at a pause. The call does not see it. */
export function isFunctionPause(response: QueryResponse | RaceResponse | undefined): boolean {
  return (
    response !== undefined && "done" in response && response.done.startsWith(functionPausePrefix)
  );
}

/** Plans the pauses in a client's text itself. They follow those of the functions. */
export function planTextPauses({ points: known, sharedNames }: PausableCode, text: string) {
  const points: PausePoint[] = [];
  const { kind, commands } = describeStatement(text);
  if (kind !== "other" || (commands.length === 1 && commands[0] !== "do"))
    return { text, points, addedIndexes: [], isComplete: true };
  // The values in a client's text may differ between runs.
  const pause = (statement: string) =>
    formatPauseCall(
      known.length + points.push({ owner: undefined, statement: toStatementShape(statement) }) - 1,
    );
  return { ...addTextPauses(text, sharedNames, pause), points };
}

/** Sends a statement that waits at each pause until `resumeFunction`. */
export async function sendPausingFunctions(
  { observer, schema }: RaceDatabaseState,
  request: StatementRequest,
): Promise<StatementReply> {
  const { session, query, sendAs } = request;
  const { pausable } = schema.code;
  const { text, points, addedIndexes } = planTextPauses(pausable, query.text);
  const pauses: FunctionPauses = {
    points: [...pausable.points, ...points],
    gate: gateKeys[0],
    isReached: false,
    visits: new Map(),
    hasUsedSharedState: readCodeStatements(query.text, false).some(
      (each) => each.opening !== "do" && usesSharedState(each, pausable.sharedNames),
    ),
  };
  request.functionPauses = pauses;
  await observer.query(`select pg_advisory_lock(${pauses.gate}, ${session.process})`);
  const reply = await (sendAs && points.length > 0 ? sendAs(text, addedIndexes) : request.send());
  if (pauses.gate !== undefined)
    await observer.query(`select pg_advisory_unlock(${pauses.gate}, ${session.process})`);
  request.functionPauses = undefined;
  return reply;
}

/** Returns whether a reported wait is for a gate. If it is a new pause, the request is queued again. */
export function recordGateWait(request: StatementRequest, lock: string): boolean {
  const pauses = request.functionPauses;
  const gate = gateKeys.find((key) => lock.includes(`,${key},${request.session.process},`));
  if (gate === undefined || pauses === undefined) return false;
  // The server may report the previous wait again.
  if (gate !== pauses.gate) return true;
  pauses.isReached = true;
  Object.assign(request, { state: "queued", hasPaused: true });
  return true;
}

/**
 * Returns the response of a statement that has just reached a pause, or `undefined` if it is to go on at once. Reports the owner
 * of a pause that is reached too often.
 */
export async function inspectPause(
  { observer }: RaceDatabaseState,
  { session, query }: StatementRequest,
  pauses: FunctionPauses,
  onSkipped: (owner: PausePoint["owner"]) => void,
): Promise<QueryResponse | undefined> {
  // Until then, a pause only repeats the switch before the statement.
  if (!pauses.hasUsedSharedState) {
    pauses.hasUsedSharedState = true;
    return undefined;
  }
  const index = await readPausePoint(observer, session.process);
  const { owner, statement = "" } = pauses.points[index] ?? {};
  const visits = (pauses.visits.get(index) ?? 0) + 1;
  pauses.visits.set(index, visits);
  if (visits > pauseVisitsMax) {
    onSkipped(owner);
    await observer.query(`select pg_advisory_lock(${skipKey + index}, ${session.process})`);
    return undefined;
  }
  const isBlock = describeStatement(query.text).command === "do";
  const place = owner ?? (isBlock ? "the do block" : "the query text");
  const brief = shortenMiddle(statement.replace(/\s+/g, " "), statementWidth);
  return { done: `${functionPausePrefix}${place} before: ${brief}`, columns: undefined, rows: [] };
}

/** Ends a pause. With `pausesAgain`, the statement stops at the next one. */
export async function resumeFunction(
  { observer }: RaceDatabaseState,
  request: StatementRequest,
  pauses: FunctionPauses,
  pausesAgain: boolean,
): Promise<void> {
  const { process } = request.session;
  const { gate } = pauses;
  pauses.gate = pausesAgain ? gateKeys.find((key) => key !== gate) : undefined;
  request.state = "sent";
  const lockNext = pausesAgain ? `select pg_advisory_lock(${pauses.gate}, ${process}); ` : "";
  await observer.query(`${lockNext}select pg_advisory_unlock(${gate}, ${process})`);
}
