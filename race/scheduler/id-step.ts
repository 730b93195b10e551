// An update gets its transaction ID before it locks its row, so a transaction with a later ID can take the row first. In the
// ID pass, getting the ID is a step of its own. That step takes the ID only if another call goes next, because a statement
// that writes no row gets none.

import { isRowWait, isSuperseded, readLocks, type ServerLock } from "../database/locks.ts";
import { sendCommand } from "../database/session.ts";
import { describeStatement } from "../sql/describe.ts";
import { type Hazards, listCalledNames } from "../sql/hazards.ts";
import { idStepText } from "../sql/step-text.ts";
import { beginTransaction, createSilentStep, needsBeginStep } from "./begin-step.ts";
import type { RaceDatabaseState } from "./database-state.ts";
import type { ExecutedStep } from "./executed-step.ts";
import type { StatementRequest } from "./participant.ts";

/** Returns whether a statement may be the first write or row lock of its transaction, and has not had its step yet. */
export async function needsIdStep(
  { observer, schema }: RaceDatabaseState,
  request: StatementRequest,
): Promise<boolean> {
  const { hasIdStep, session } = request;
  const { text } = request.query;
  const { commands, mayWriteOrLock } = describeStatement(text);
  const mayWrite =
    mayWriteOrLock ||
    commands.includes("do") ||
    listCalledNames(text).some((name) => schema.code.ownFunctions.has(name));
  if (hasIdStep || !canPauseForId(request) || !mayWrite) return false;
  return !(await readLocks(observer, [session.process])).some(isOwnIdLock);
}

/** Returns whether a statement that has no response yet is in a transaction, or can be put into one. */
export function canPauseForId({ session, query }: StatementRequest): boolean {
  const state = session.state();
  // Only a single query can be put into a transaction without a change of its meaning.
  return state === "open" || (state === "none" && describeStatement(query.text).kind === "query");
}

/**
 * Returns whether a statement that is about to wake gets its transaction ID before the row for which it has waited. A write
 * already has its ID, unless a `before` row trigger locks the row first. `for update` gets it early only if the row was updated.
 */
export async function getsIdBeforeRow(
  { observer, schema }: RaceDatabaseState,
  { session, awaitedLock }: StatementRequest,
  hazards: Hazards,
  locks: readonly ServerLock[],
): Promise<boolean> {
  const own = locks.filter(({ process }) => process === session.process);
  const { onAnyStatement, onRead, onWrite } = schema.code;
  // A relation's code has run only if the session has locked that relation.
  const relationCode = own.flatMap(({ relation }) =>
    relation === null ? [] : [onRead.get(relation), onWrite.get(relation)],
  );
  // The statement's own code may have taken this lock first, which a pause before the statement would ignore.
  const mayLockFirst =
    own.some(({ kind }) => kind === "advisory") &&
    [hazards, onAnyStatement, ...relationCode].some((each) => each?.has("advisory lock"));
  if (!isRowWait(awaitedLock) || mayLockFirst) return false;
  if (own.some(isOwnIdLock)) return true;
  const tuple = own.find(({ kind }) => kind === "tuple");
  return tuple !== undefined && hazards.has("row locks") && isSuperseded(observer, tuple);
}

/** Returns whether a lock is the one that a transaction has on its own ID. */
function isOwnIdLock({ kind, mode }: ServerLock): boolean {
  return kind === "transactionid" && mode === "ExclusiveLock";
}

/** Begins the transaction of a statement if necessary. The statement stays queued, and the call notices nothing. */
export async function runIdStep(
  { schema }: RaceDatabaseState,
  participantIndex: number,
  request: StatementRequest,
): Promise<Omit<ExecutedStep, "enabled">> {
  if (needsBeginStep(request, schema.code.functions)) await beginTransaction(request);
  request.hasIdStep = true;
  const { begin, query } = request;
  const statement = { begin, text: idStepText, parameters: [], nextText: query.text };
  return createSilentStep(participantIndex, statement, "SELECT 1", false);
}

export async function takeId({ session }: StatementRequest): Promise<void> {
  await sendCommand(session, "select pg_catalog.pg_current_xact_id()");
}
