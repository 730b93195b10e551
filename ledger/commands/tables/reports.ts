import { command } from "@receipts/command-line/command-table.ts";
import type { LedgerCommandContext } from "../context.ts";
import { asOfFlag, eventsFlag, groupFlag, locationFlags, outputFlags } from "./flags.ts";

// Commands that report balances and history.

export const balances = command({
  name: "balances",
  description: "show each member's balance",
  examples: ["", "--group Kyoto --as-of 2026-10-03"],
  commonFlags: ["group", "asOf"],
  flags: {
    ...groupFlag,
    ...locationFlags,
    ...eventsFlag,
    ...asOfFlag,
    recordedUntil: {
      valueName: "instant",
      description: "include only entries recorded by this UTC timestamp",
    },
    ...outputFlags,
  },
  run: async (args, context: LedgerCommandContext) =>
    (await import("../reads.ts")).balancesCommand(context, args),
});

export const paid = command({
  name: "paid",
  description: "show payments between members, excluding write-offs",
  examples: ["--group Kyoto"],
  commonFlags: ["group", "asOf"],
  flags: {
    ...groupFlag,
    ...locationFlags,
    ...eventsFlag,
    ...asOfFlag,
    ...outputFlags,
  },
  run: async (args, context: LedgerCommandContext) =>
    (await import("../reads.ts")).paidCommand(context, args),
});

export const settleUp = command({
  name: "settle-up",
  description: "find the fewest payments that settle all debts",
  examples: ["", "--in EUR --rate JPY=0.0061", "--record"],
  commonFlags: ["group", "in", "rate", "record"],
  flags: {
    ...groupFlag,
    in: { valueName: "currency", description: "convert all debts to this currency, using --rate" },
    rate: {
      valueName: "rate",
      description: "value of one unit of another currency in the --in currency, such as JPY=0.0061",
      many: "repeated",
    },
    record: { description: "record the payments as made" },
    by: {
      valueName: "names",
      description: "record only payments made by these members",
      many: "repeated",
    },
    date: { valueName: "date", description: "date of the payments (default: today)" },
    yes: { description: "skip the confirmation prompt" },
    ...locationFlags,
    ...eventsFlag,
    ...outputFlags,
  },
  run: async (args, context: LedgerCommandContext) =>
    (await import("../settle-up.ts")).settleUpCommand(context, args),
});

export const feed = command({
  name: "feed",
  description: "show the activity feed, oldest first",
  examples: ["--language ja"],
  commonFlags: ["group", "language"],
  flags: {
    ...groupFlag,
    ...locationFlags,
    ...eventsFlag,
    language: {
      valueName: "language",
      description: "language of the feed",
      choices: ["en", "ja"],
      default: "en",
    },
    ...outputFlags,
  },
  run: async (args, context: LedgerCommandContext) =>
    (await import("../reads.ts")).feedCommand(context, args),
});

export const log = command({
  name: "log",
  description: "list entries with their numbers, newest first",
  examples: ["--group Kyoto"],
  flags: { ...groupFlag, ...locationFlags, ...eventsFlag, ...outputFlags },
  run: async (args, context: LedgerCommandContext) =>
    (await import("../log.ts")).logCommand(context, args),
});

export const why = command({
  name: "why",
  description: "list the entries that make up a member's balance",
  examples: ["Jonas"],
  operands: { member: { description: "the member's name" } },
  flags: { ...groupFlag, ...locationFlags, ...eventsFlag, ...outputFlags },
  run: async (args, context: LedgerCommandContext) =>
    (await import("../log.ts")).whyCommand(context, args),
});
