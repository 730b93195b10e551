import { CannotRun } from "@receipts/command-line/world.ts";
import { encodeBalances } from "@receipts/formats/ledger/balances.ts";
import type { Feed } from "@receipts/formats/ledger/feed.ts";
import { encodeFeed } from "@receipts/formats/ledger/feed.ts";
import { isInstant } from "@receipts/formats/ledger/ledger-values.ts";
import { encodePaid } from "@receipts/formats/ledger/paid.ts";
import { readBalances } from "../reads/balances.ts";
import { readBook } from "../reads/book.ts";
import { feedOf } from "../reads/feed.ts";
import { readPaid } from "../reads/paid.ts";
import { paidText } from "../report/settle-text.ts";
import { balancesText, feedText } from "../report/texts.ts";
import { readDay } from "../verbs/read-day.ts";
import { groupIn, type OfGroup } from "./of-group.ts";
import type { LedgerOptions } from "./open-ledger.ts";
import { withLedger } from "./open-ledger.ts";
import type { OutputOptions } from "./output.ts";
import { deliverReport, requireLedger } from "./output.ts";
import type { World } from "./world.ts";

/** `evenly balances`: what the group owes each member. */
export async function balancesCommand(
  world: World,
  options: LedgerOptions &
    OutputOptions &
    OfGroup & {
      readonly asOf?: string | undefined;
      readonly recordedUntil?: string | undefined;
    },
): Promise<number> {
  const place = requireLedger(world, options);
  const asOf = dayOf(world, options);
  const { recordedUntil = null } = options;
  if (recordedUntil !== null && !isInstant(recordedUntil)) {
    throw new CannotRun(
      `--recorded-until "${recordedUntil}" is not a timestamp: use the format 2026-10-03T09:12:00.000Z`,
    );
  }
  const balances = await withLedger(world, place, async (database) =>
    readBalances(database, { asOf, recordedUntil }, await groupIn(database, options)),
  );
  deliverReport(world, { text: balancesText(balances), json: encodeBalances(balances) }, options);
  return 0;
}

/** `evenly feed`: what happened, in sentences. */
export async function feedCommand(
  world: World,
  options: LedgerOptions & OutputOptions & OfGroup & { readonly language: Feed["language"] },
): Promise<number> {
  const place = requireLedger(world, options);
  const book = await withLedger(world, place, async (database) =>
    readBook(database, { group: await groupIn(database, options) }),
  );
  const feed = feedOf(book, options.language);
  deliverReport(world, { text: feedText(feed), json: encodeFeed(feed) }, options);
  return 0;
}

/** `evenly paid`: what members really paid each other. */
export async function paidCommand(
  world: World,
  options: LedgerOptions & OutputOptions & OfGroup & { readonly asOf?: string | undefined },
): Promise<number> {
  const place = requireLedger(world, options);
  const asOf = dayOf(world, options);
  const paid = await withLedger(world, place, async (database) =>
    readPaid(database, asOf, await groupIn(database, options)),
  );
  deliverReport(world, { text: paidText(paid), json: encodePaid(paid) }, options);
  return 0;
}

function dayOf({ person }: World, { asOf }: { readonly asOf?: string | undefined }): string | null {
  if (asOf === undefined) return null;
  const day = readDay(asOf, { today: person?.today() });
  if (day.ok) return day.value;
  throw new CannotRun(`--as-of ${day.problem.message}`);
}
