import { stripVTControlCharacters } from "node:util";
import { getErrorMessage } from "@receipts/formats/text/error-message.ts";
import type { CallConnection } from "../run/participant.ts";
import type { ExecutedInterleaving } from "../run/run-interleaving.ts";
import { isServerError, type ObserverClient } from "../run/session.ts";
import type { PgDriver } from "./application-driver.ts";
import { createRacePool } from "./pool.ts";
import type { RaceOptions } from "./types.ts";

export type RuleCheckOptions = {
  readonly callNames: readonly string[];
  readonly rule: NonNullable<RaceOptions["rule"]>;
  /** The failure message for a rule that returns false. */
  readonly failureMessage: string;
  readonly driver: PgDriver;
};

/** Returns a function that runs a test's rule after an interleaving, and resolves to its failure message, if any. */
export function createRuleCheck(
  observer: ObserverClient,
  { callNames, rule, failureMessage, driver }: RuleCheckOptions,
): (executed: ExecutedInterleaving) => Promise<string | undefined> {
  let connectionCount = 0;
  const openConnection = async (): Promise<CallConnection> => ({
    query: (query) => observer.query(query),
    isInTransaction: () => false,
    number: connectionCount++,
    onNotice: () => undefined,
    release: () => undefined,
  });
  return async ({ ended: callOutcomes }) => {
    const results = callNames.map((name, index) => {
      const outcome = callOutcomes[index];
      return [name, outcome?.ok === true ? outcome.value : undefined] as const;
    });
    const db = createRacePool(driver, openConnection, 1);
    try {
      return (await rule(db, Object.fromEntries(results))) === false ? failureMessage : undefined;
    } catch (error) {
      // A database error means that the rule's own SQL is wrong, so rethrow it instead of reporting a violation.
      if (isServerError(error)) throw error;
      return stripVTControlCharacters(getErrorMessage(error));
    }
  };
}
