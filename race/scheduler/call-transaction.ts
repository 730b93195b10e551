// Runs all statements of a call in one transaction, to try that as a fix. The transaction has a session of its own,
// because a pool may give the call several connections, or give the call's connection to another call. The client's
// sessions keep empty transactions in the state that the client expects, and each of those becomes a savepoint.

import type { DriverResult, RaceSession, StatementReply } from "../database/session.ts";
import { getSqlState } from "../database/sql-state.ts";
import { controlsTransaction, isCommand } from "../sql/command.ts";
import { describeStatement } from "../sql/describe.ts";
import { configuresTransaction } from "../sql/settings.ts";
import { isExplicitStep } from "../sql/step-text.ts";
import type { ScheduledStatement, SchedulerControls } from "./participant.ts";
import type { CallWrapping } from "./race-mode.ts";

type Controls = Pick<SchedulerControls, "submit" | "setBusy" | "fail" | "isOver">;

type CallTransaction = {
  /** Set from the transaction's first statement until its end. */
  session: RaceSession | undefined;
  /** The client's session that has a transaction open. */
  inner: RaceSession | undefined;
  /** The error that has last aborted the transaction. */
  error: unknown;
  /** Whether the call has sent another query after that error. */
  hasIgnoredError: boolean;
  /** The first serialization failure or deadlock, even if a savepoint has undone it. */
  conflict: unknown;
  /** The code of the first error that an object of the client's session may have caused by its absence. */
  sessionErrorCode: string | undefined;
};

const conflictCodes = ["40001", "40P01"];

/** The errors for a missing prepared statement, cursor, temporary schema, temporary table or sequence value. */
const sessionErrorCodes = ["26000", "34000", "3F000", "42P01", "55000"];

const initialState: Readonly<CallTransaction> = {
  session: undefined,
  inner: undefined,
  error: undefined,
  hasIgnoredError: false,
  conflict: undefined,
  sessionErrorCode: undefined,
};

const savepoint = "savepoint yichus_inner";

/** Returns the controls of a call. With `wrapping`, they redirect its statements into one transaction. */
export function wrapCall(
  name: string,
  wrapping: CallWrapping | undefined,
  controls: Controls,
): Controls & Pick<SchedulerControls, "transact"> {
  if (wrapping === undefined) return { ...controls, transact: (attempt) => attempt() };
  const { begin, refuse } = wrapping;
  const state: CallTransaction = { ...initialState };
  const submit = (statement: ScheduledStatement) => {
    const { session, query, openingSql } = statement;
    const isOutside = session.state() === "none" && openingSql === undefined;
    if (isExplicitStep(query.text) || (isOutside && describeStatement(query.text).kind === "end"))
      return controls.submit(statement);
    const obstacle = findObstacle(state, statement);
    const callSession = state.session ?? statement.redirected?.session;
    if (obstacle === undefined && callSession !== undefined) {
      const opening = state.session === undefined ? begin : undefined;
      state.session = callSession;
      const redirected = redirect(state, statement, callSession);
      return controls.submit({ ...redirected, begin: opening, openingSql: opening });
    }
    const error = refuse(`${name} ${obstacle ?? "uses a cursor"}`);
    controls.fail(error);
    statement.settle({ ok: false, error });
  };
  const transact = async <Value>(work: () => Promise<Value>): Promise<Value> => {
    const result = work();
    const [{ status }] = await Promise.allSettled([result]);
    const { session, error, hasIgnoredError, conflict, sessionErrorCode } = state;
    Object.assign(state, initialState);
    if (session === undefined || controls.isOver()) return result;
    const code = session.state() === "failed" ? getSqlState(error) : undefined;
    const needsRetry = conflict !== undefined;
    const hasSucceeded = status === "fulfilled";
    if (code !== undefined && !needsRetry && (hasSucceeded || hasIgnoredError))
      controls.fail(refuse(`${name} catches error ${code}, which would abort the transaction`));
    else if (sessionErrorCode !== undefined)
      controls.fail(
        refuse(`${name} gets error ${sessionErrorCode}, and may need an object of its own session`),
      );
    await endTransaction(session, hasSucceeded && !needsRetry, controls);
    // Whatever the call has answered, its work is lost. Its own retries keep the snapshot and the locks that conflict.
    if (needsRetry) throw conflict;
    return result;
  };
  return { ...controls, submit, transact };
}

/** Returns why a statement would not keep its meaning in the call's transaction. */
function findObstacle(
  { inner }: CallTransaction,
  { session, query: { text }, openingSql, redirected }: ScheduledStatement,
): string | undefined {
  const { kind, commands, mayWriteOrLock } = describeStatement(text);
  if ([openingSql ?? "", text].some(configuresTransaction))
    return "gives its own transaction a level or a setting; make the change there";
  const isBeside = inner !== undefined && inner !== session;
  if (isBeside && (openingSql !== undefined || kind !== "query" || mayWriteOrLock))
    return "writes on a second connection while its own transaction is open";
  if (/\bpg_(?:try_)?advisory_lock/i.test(text)) return "takes a lock that belongs to its session";
  const isSupported =
    kind === "end"
      ? inner === session || openingSql !== undefined
      : redirected !== undefined && !commands.some(controlsTransaction);
  return isSupported ? undefined : `sends a statement that cannot be moved into it: ${text}`;
}

/** Returns the statement that does the work of a client's statement in the call's transaction. */
function redirect(
  state: CallTransaction,
  statement: ScheduledStatement,
  session: RaceSession,
): ScheduledStatement {
  const { session: clientSession, query, openingSql, redirected } = statement;
  const { kind, command } = describeStatement(query.text);
  const sendInTransaction = async (send: () => Promise<StatementReply>) => {
    const wasAborted = session.state() === "failed";
    if (openingSql !== undefined) await session.send({ text: savepoint });
    const reply = await send();
    const [, result] = reply;
    if (result.ok) return reply;
    const code = getSqlState(result.error) ?? "";
    if (conflictCodes.includes(code)) state.conflict ??= result.error;
    if (sessionErrorCodes.includes(code)) state.sessionErrorCode ??= code;
    if (wasAborted) state.hasIgnoredError = true;
    else Object.assign(state, { error: result.error, hasIgnoredError: false });
    // An error aborts the client's transaction too.
    if (clientSession.state() === "open") await clientSession.send({ text: "select 1 / 0" });
    return reply;
  };
  if (openingSql !== undefined) state.inner = clientSession;
  if (kind === "end") state.inner = undefined;
  const moved = { ...statement, session, clientSession };
  const isControl = kind === "end" || isCommand(command, "savepoint", "release", "rollback to");
  if (!isControl && redirected !== undefined) {
    const sendAs: typeof redirected.sendAs = (...request) =>
      sendInTransaction(() => redirected.sendAs(...request));
    return { ...moved, send: () => sendAs(query.text), sendAs };
  }
  const rollsBack = command === "rollback" || clientSession.state() === "failed";
  const endText = `${rollsBack ? `rollback to ${savepoint}; ` : ""}release ${savepoint}`;
  const text = kind === "end" ? endText : query.text;
  const send = async (): Promise<StatementReply> => {
    const [response] = await sendInTransaction(() => session.send({ text }));
    return [response, (await statement.send())[1]];
  };
  return { ...moved, query: { text }, send };
}

/** Ends the call's transaction in a step of its own, and rejects if the commit fails. */
function endTransaction(session: RaceSession, commits: boolean, controls: Controls): Promise<void> {
  const query = { text: commits && session.state() === "open" ? "commit" : "rollback" };
  const statement = { session, query, begin: undefined, openingSql: undefined };
  return new Promise((resolve, reject) => {
    const settle = (result: DriverResult) => (result.ok ? resolve() : reject(result.error));
    controls.submit({ ...statement, send: () => session.send(query), settle });
    controls.setBusy(false);
  });
}
