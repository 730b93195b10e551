import { stripVTControlCharacters } from "node:util";
import type { RanOrder } from "../run/run-order.ts";
import { isFromServer, type Observer } from "../run/session.ts";
import type { Connection } from "../run/side.ts";
import type { Driver } from "./application-driver.ts";
import { racePool } from "./pool.ts";
import type { RaceOfCalls } from "./types.ts";

export type RuleOptions = {
  readonly names: readonly string[];
  readonly rule: NonNullable<RaceOfCalls["rule"]>;
  /** The failure message for a rule that returns false. */
  readonly title: string;
  readonly driver: Driver;
};

/** Returns a function that runs a test's rule after an order, and resolves to its failure message, if any. */
export function ruleCheck(
  observer: Observer,
  { names, rule, title, driver }: RuleOptions,
): (ran: RanOrder) => Promise<string | undefined> {
  let opened = 0;
  const open = async (): Promise<Connection> => ({
    query: (query) => observer.query(query),
    isInTransaction: () => false,
    number: opened++,
    onNotice: () => undefined,
    release: () => undefined,
  });
  return async ({ ended }) => {
    const results = names.map((name, at) => {
      const end = ended[at];
      return [name, end?.ok === true ? end.returned : undefined] as const;
    });
    const db = racePool(driver, open, 1);
    try {
      return (await rule(db, Object.fromEntries(results))) === false ? title : undefined;
    } catch (error) {
      // A mistake in the rule's own SQL breaks no rule.
      if (isFromServer(error)) throw error;
      return stripVTControlCharacters(error instanceof Error ? error.message : String(error));
    }
  };
}
