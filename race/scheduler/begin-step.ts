// BEGIN fixes now(), but takes no lock and no snapshot. It is a step of its own only in the BEGIN pass.

import { createEmptyAccessSet } from "../database/footprint.ts";
import { sendCommand } from "../database/session.ts";
import { describeStatement } from "../sql/describe.ts";
import { type FunctionHazards, isReadOnlyQuery } from "../sql/hazards.ts";
import { idStepText, isBeginStep, toBeginStatement } from "../sql/step-text.ts";
import type { ExecutedStep, SentStatement } from "./executed-step.ts";
import type { StatementRequest } from "./participant.ts";

/**
 * Returns whether a statement starts a transaction that has not begun yet. An autocommit statement counts unless it
 * only reads, because it can take a lock after its start, as in a trigger.
 */
export function needsBeginStep(
  { hasBegun, openingSql, session, query }: StatementRequest,
  functions: FunctionHazards,
): boolean {
  if (hasBegun) return false;
  if (openingSql !== undefined) return true;
  const isAutocommit = session.state() === "none" && describeStatement(query.text).kind === "query";
  return isAutocommit && !isReadOnlyQuery(query.text, functions);
}

/** Begins the transaction of a statement, which stays queued. The call notices nothing. */
export async function runBeginStep(
  participantIndex: number,
  request: StatementRequest,
  recordsFootprints: boolean,
): Promise<Omit<ExecutedStep, "enabled">> {
  await beginTransaction(request);
  const statement = { begin: undefined, text: toBeginStatement(request.begin), parameters: [] };
  return createSilentStep(participantIndex, statement, "BEGIN", recordsFootprints);
}

export async function beginTransaction(request: StatementRequest): Promise<void> {
  const { session, openingSql } = request;
  await sendCommand(session, openingSql === undefined ? "begin" : `rollback; ${openingSql}`);
  request.hasBegun = true;
}

/** Returns a step that starts a transaction, and touches no table. */
export function createSilentStep(
  participantIndex: number,
  statement: SentStatement,
  done: string,
  recordsFootprints: boolean,
): Omit<ExecutedStep, "enabled"> {
  const access = createEmptyAccessSet(participantIndex, !recordsFootprints);
  return {
    participantIndex,
    statement,
    responses: [[participantIndex, { done, columns: undefined, rows: [] }]],
    observation: {
      accessSets: [{ ...access, startsTransaction: true }],
      hazards: new Set(),
      sessions: [],
      resumesSession: false,
      // Another connection of the call may hold some.
      holdsLocks: true,
      mayHaveAutocommitted: false,
      hasUnreadableTable: false,
      isCompound: false,
      committed: undefined,
    },
  };
}

/** Returns the steps as the calls saw them, with each BEGIN and each transaction ID as part of the statement after it. */
export function foldBeginSteps(steps: readonly ExecutedStep[]): readonly ExecutedStep[] {
  return steps.flatMap((step) => {
    const { text, parameters, earlierBegin } = step.statement;
    if (isBeginStep(text) || text === idStepText) return [];
    if (earlierBegin === undefined) return step;
    return { ...step, statement: { begin: earlierBegin, text, parameters } };
  });
}
