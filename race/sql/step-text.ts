// An explicit step is a scheduling point that a test creates by awaiting `step()`. It is scheduled as a statement that
// contains only a comment, so the server does nothing for it.

import { describeStatement } from "./describe.ts";

const prefix = "-- step: ";

/** Returns the statement that represents an explicit step. */
export function toStepStatement(name: string): string {
  return `${prefix}${name.replace(/[\s\0]+/g, " ")}`;
}

/** Returns whether a statement is an explicit step. Its effects are outside the database, and unknown. */
export function isExplicitStep(text: string): boolean {
  return text.startsWith(prefix) && !/[\n\r]/.test(text);
}

/** Returns an explicit step as a report shows it. */
export function formatExplicitStep(text: string): string {
  return text.replace("-- ", "");
}

const beginSuffix = " -- fixes now()";

/** The step in which an autocommit statement starts its transaction. */
export const implicitBeginText = "begin -- autocommit, fixes now()";

/** Returns the statement that represents a BEGIN as a step of its own. `begin` is the client's text, if it sent one. */
export function toBeginStatement(begin: string | undefined): string {
  return begin === undefined ? implicitBeginText : `${begin.trim()}${beginSuffix}`;
}

export function isBeginStep(text: string): boolean {
  return (
    text === implicitBeginText ||
    (text.endsWith(beginSuffix) && describeStatement(text).commands.includes("begin"))
  );
}

/** The step in which a write gets its transaction ID. The call does not send it. */
export const idStepText = "select pg_current_xact_id() -- part of the next statement";

/** Returns the statement that has the effects of a disconnect on other sessions. */
export function toDisconnectStatement(isInTransaction: boolean): string {
  return `${isInTransaction ? "rollback; " : ""}select pg_advisory_unlock_all() /* the connection closes */`;
}
