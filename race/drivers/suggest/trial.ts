import type { RaceLevel } from "@receipts/formats/solver/race.ts";
import { RaceProblem } from "../../common/problem.ts";
import { sendCommand } from "../../database/session.ts";
import type { ScheduledStatement } from "../../scheduler/participant.ts";
import type { StatementInterceptor } from "../../scheduler/race-mode.ts";
import { addForUpdate } from "../../sql/add-for-update.ts";
import { describeStatement } from "../../sql/describe.ts";
import { toReadKey } from "../../sql/literals.ts";
import { findLevelNames } from "../../sql/settings.ts";

/** Applies a candidate fix to one race, and records whether the fix took effect. */
export type Trial = {
  readonly interceptor: StatementInterceptor;
  /** Returns the reason why the fix cannot work in this form, if the race has shown one. */
  readonly getObstacle: () => string | undefined;
  /** Returns whether the fix has affected the statements that it is for. */
  readonly isApplied: () => boolean;
};

/** The errors that a lock causes in normal use, and the error of a transaction that has already failed. */
const lockErrorCodes = ["40001", "40P01", "55P03", "25P02"];

/** From the weakest level to the strongest. */
export const isolationLevels = ["read committed", "repeatable read", "serializable"] as const;

/**
 * The race sets only the default isolation level, which an application can override. This trial therefore asks the
 * server for the level at which each statement runs.
 */
export function createLevelTrial(level: RaceLevel["level"]): Trial {
  const observedLevels = new Set<string>();
  const beforeSend = async ({ session, query }: ScheduledStatement) => {
    const kind = describeStatement(query.text).kind;
    if (session.state() === "failed" || (kind !== "query" && kind !== "other")) return;
    // A text of several statements may set the level and use it at once.
    const namedLevels = kind === "other" ? findLevelNames(query.text) : [];
    for (const namedLevel of namedLevels) observedLevels.add(namedLevel);
    if (namedLevels.length > 0) return;
    const { rows } = await sendCommand(session, "show transaction_isolation");
    observedLevels.add(String(rows[0]?.[0]).replace("uncommitted", "committed"));
  };
  const getObstacle = () => {
    const weakerLevels = isolationLevels.slice(0, isolationLevels.indexOf(level));
    const overriding = (observedLevels.has(level) ? weakerLevels : isolationLevels).filter(
      (other) => observedLevels.has(other),
    );
    return overriding.length === 0
      ? undefined
      : `the calls set their own isolation level (${overriding.join(", ")}); change it there`;
  };
  return {
    interceptor: { rewrite: (statement) => statement, beforeSend },
    getObstacle,
    isApplied: () => observedLevels.has(level),
  };
}

/** Adds to a trial that each call runs in one transaction. */
export function wrapTrial(trial: Trial, level: RaceLevel["level"]): Trial {
  let obstacle: string | undefined;
  const refuse = (reason: string) => {
    obstacle ??= reason;
    return new RaceProblem(reason);
  };
  const wrapping = { begin: `begin isolation level ${level}`, refuse };
  return {
    ...trial,
    interceptor: { ...trial.interceptor, wrapping },
    getObstacle: () => obstacle ?? trial.getObstacle(),
  };
}

/** Adds `for update` to every query, in any call, that differs from one of the `reads` only in its values. */
export function createLockTrial(reads: readonly string[]): Trial {
  const keys = new Set(reads.map(toReadKey));
  const executedKeys = new Set<string>();
  const rewrittenQueries = new WeakSet<ScheduledStatement["query"]>();
  let obstacle: string | undefined;
  const rewrite = (statement: ScheduledStatement): ScheduledStatement => {
    const { query, sendAs } = statement;
    const key = toReadKey(query.text);
    const text = keys.has(key) ? addForUpdate(query.text) : undefined;
    if (text === undefined || sendAs === undefined) return statement;
    const send = async () => {
      const reply = await sendAs(text);
      const [response] = reply;
      if (!("refused" in response)) executedKeys.add(key);
      else if (!lockErrorCodes.includes(response.refused))
        obstacle ??= `PostgreSQL rejects the query: ${response.message}`;
      return reply;
    };
    const rewritten = { ...statement, query: { ...query, text }, send };
    rewrittenQueries.add(rewritten.query);
    return rewritten;
  };
  const beforeSend = async ({ session, query }: ScheduledStatement) => {
    if (rewrittenQueries.has(query) && session.state() === "none")
      obstacle ??= "the read is outside a transaction, so the lock would be released at once";
  };
  return {
    interceptor: { rewrite, beforeSend },
    getObstacle: () => obstacle,
    isApplied: () => executedKeys.size === keys.size,
  };
}
