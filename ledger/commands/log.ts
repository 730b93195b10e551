import { encodeLog, encodeWhy } from "@receipts/formats/ledger/log.ts";
import { logText, whyText } from "../report/log-text.ts";
import type { WhyQuery } from "../types.ts";
import { explainBalance, readLog } from "../verbs/why.ts";
import type { LedgerOptions } from "./open-ledger.ts";
import { withLedger } from "./open-ledger.ts";
import type { OutputOptions } from "./output.ts";
import { deliverReport, orCannotRun, requireLedger } from "./output.ts";
import type { World } from "./world.ts";

type Options = LedgerOptions & OutputOptions & { readonly group?: string | undefined };

/** `evenly log`: what happened, the newest first. */
export async function logCommand(world: World, options: Options): Promise<number> {
  const place = requireLedger(world, options);
  const logs = orCannotRun(
    await withLedger(world, place, (database) => readLog(database, options)),
  );
  const groups = logs.map(({ group, groupName, entries }) => ({
    group,
    name: groupName,
    entries: entries.map(({ parts, ...entry }) => ({
      ...entry,
      parts: parts.map(({ text: _, ...part }) => part),
    })),
  }));
  const json = encodeLog({ schema: "evenly.log/1", groups });
  deliverReport(world, { text: logText(logs), json }, options);
  return 0;
}

/** `evenly why MEMBER`: what each of their balances is made of. */
export async function whyCommand(world: World, options: Options & WhyQuery): Promise<number> {
  const place = requireLedger(world, options);
  const reasons = orCannotRun(
    await withLedger(world, place, (database) => explainBalance(database, options)),
  );
  const balances = reasons.map(({ text: _, parts, ...reason }) => ({
    ...reason,
    parts: [...parts],
  }));
  const json = encodeWhy({ schema: "evenly.why/1", balances });
  deliverReport(world, { text: whyText(reasons), json }, options);
  return 0;
}
