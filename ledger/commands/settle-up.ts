import { CannotRun } from "@receipts/command-line/world.ts";
import type { Balances } from "@receipts/formats/ledger/balances.ts";
import { encodeSettleUp } from "@receipts/formats/ledger/paid.ts";
import { readBalances } from "../reads/balances.ts";
import { settleUpOf } from "../reads/settle-up.ts";
import { settleUpText } from "../report/settle-text.ts";
import type { Rates } from "../types.ts";
import { inOneCurrency } from "../verbs/one-currency.ts";
import { settleGroup } from "../verbs/settle.ts";
import { localDay } from "./local-day.ts";
import { groupIn, type OfGroup } from "./of-group.ts";
import type { LedgerOptions } from "./open-ledger.ts";
import { withLedger } from "./open-ledger.ts";
import type { OutputOptions } from "./output.ts";
import { deliverReport, orCannotRun, requireLedger } from "./output.ts";
import type { World } from "./world.ts";
import type { WritingOptions } from "./write-down.ts";
import { writeDown } from "./write-down.ts";

type Options = LedgerOptions &
  OutputOptions &
  OfGroup &
  WritingOptions & {
    readonly in?: string | undefined;
    readonly rate: readonly string[];
    readonly record: boolean;
    readonly by: readonly string[];
    readonly date?: string | undefined;
  };

/** `evenly settle-up`: the fewest payments after which nobody owes anything; with `--record` they were made. */
export async function settleUpCommand(world: World, options: Options): Promise<number> {
  const rates = ratesOf(options);
  if (options.record) return recordPayments(world, options, rates);
  const place = requireLedger(world, options);
  const read = await withLedger(world, place, async (database) =>
    readBalances(database, undefined, await groupIn(database, options)),
  );
  const plans = settleUpOf(rates === undefined ? read : inCurrency(read, rates));
  deliverReport(world, { text: settleUpText(plans), json: encodeSettleUp(plans) }, options);
  return 0;
}

function ratesOf({ in: into, rate: rates }: Options): Rates | undefined {
  if (into !== undefined) return { into: into.toUpperCase(), rates };
  if (rates.length === 0) return undefined;
  throw new CannotRun("--rate needs a target currency: pass --in CURRENCY");
}

function inCurrency(read: Balances, rates: Rates): Balances {
  const groups = read.groups.map((group) => ({
    ...group,
    balances: [...orCannotRun(inOneCurrency(group.balances, rates)).balances],
  }));
  return { ...read, groups };
}

function recordPayments(
  world: World,
  { events, by, group, date, ...options }: Options,
  rates: Rates | undefined,
): Promise<number> {
  if (events !== undefined) {
    throw new CannotRun(
      "--record needs a stored ledger, but --events creates one in memory: use --data or --database",
    );
  }
  const settling = {
    group,
    by: by.length === 0 ? undefined : by,
    rates,
    date: localDay(world, date),
  };
  return writeDown(world, options, {
    work: (database, writing) => settleGroup(database, settling, writing),
  });
}
