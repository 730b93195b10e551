import { CannotRunError } from "@receipts/command-line/context.ts";
import { encodeBalances } from "@receipts/formats/ledger/balances.ts";
import type { Feed } from "@receipts/formats/ledger/feed.ts";
import { encodeFeed } from "@receipts/formats/ledger/feed.ts";
import { encodePaid } from "@receipts/formats/ledger/paid.ts";
import { toInstant } from "../operations/base/timestamps.ts";
import { parseDateInput } from "../operations/input/parse-date.ts";
import { readBalances } from "../reads/balances.ts";
import { buildFeed } from "../reads/feed.ts";
import { readPaid } from "../reads/paid.ts";
import { readLedgerSnapshot } from "../reads/snapshot.ts";
import { formatBalances, formatFeed } from "../report/command-output.ts";
import { formatPaidReport } from "../report/settle-text.ts";
import type { LedgerCommandContext } from "./context.ts";
import { type GroupFilter, resolveGroupFlag } from "./group-filter.ts";
import type { LedgerOptions } from "./open-ledger.ts";
import { withLedger } from "./open-ledger.ts";
import type { OutputOptions } from "./output.ts";
import { emitReport, requireLedger } from "./output.ts";

/** Runs `evenly balances`: shows what the group owes each member. */
export async function balancesCommand(
  context: LedgerCommandContext,
  options: LedgerOptions &
    OutputOptions &
    GroupFilter & {
      readonly asOf?: string | undefined;
      readonly recordedUntil?: string | undefined;
    },
): Promise<number> {
  const location = requireLedger(context, options);
  const asOf = parseAsOfFlag(context, options);
  const recordedUntil =
    options.recordedUntil === undefined ? null : toInstant(options.recordedUntil);
  if (recordedUntil === undefined) {
    throw new CannotRunError(
      `--recorded-until "${options.recordedUntil}" is not a timestamp: use the format 2026-10-03T09:12:00.000Z`,
    );
  }
  const balances = await withLedger(context, location, async (database) =>
    readBalances(database, { asOf, recordedUntil }, await resolveGroupFlag(database, options)),
  );
  emitReport(
    context,
    { text: await formatBalances(balances), json: encodeBalances(balances) },
    options,
  );
  return 0;
}

/** Runs `evenly feed`: describes each entry in a sentence. */
export async function feedCommand(
  context: LedgerCommandContext,
  options: LedgerOptions & OutputOptions & GroupFilter & { readonly language: Feed["language"] },
): Promise<number> {
  const location = requireLedger(context, options);
  const snapshot = await withLedger(context, location, async (database) =>
    readLedgerSnapshot(database, { group: await resolveGroupFlag(database, options) }),
  );
  const feed = buildFeed(snapshot, options.language);
  emitReport(context, { text: formatFeed(feed), json: encodeFeed(feed) }, options);
  return 0;
}

/** Runs `evenly paid`: shows the actual payments between members. */
export async function paidCommand(
  context: LedgerCommandContext,
  options: LedgerOptions & OutputOptions & GroupFilter & { readonly asOf?: string | undefined },
): Promise<number> {
  const location = requireLedger(context, options);
  const asOf = parseAsOfFlag(context, options);
  const paid = await withLedger(context, location, async (database) =>
    readPaid(database, asOf, await resolveGroupFlag(database, options)),
  );
  emitReport(context, { text: formatPaidReport(paid), json: encodePaid(paid) }, options);
  return 0;
}

function parseAsOfFlag(
  { user }: LedgerCommandContext,
  { asOf }: { readonly asOf?: string | undefined },
): string | null {
  if (asOf === undefined) return null;
  const day = parseDateInput(asOf, { today: user?.today() });
  if (day.ok) return day.value;
  throw new CannotRunError(`--as-of ${day.error.message}`);
}
