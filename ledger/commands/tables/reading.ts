import { command } from "@receipts/command-line/table.ts";
import type { World } from "../world.ts";
import { asOf, events, ofGroup, output, place } from "./flags.ts";

// Commands that say what is owed, and what happened.

export const balances = command({
  name: "balances",
  about: "show each member's balance",
  flags: {
    ...ofGroup,
    ...place,
    ...events,
    ...asOf,
    recordedUntil: {
      takes: "instant",
      about: "include only entries recorded by this UTC timestamp",
    },
    ...output,
  },
  run: async (given, world: World) => (await import("../reads.ts")).balancesCommand(world, given),
});

export const paid = command({
  name: "paid",
  about: "show payments between members, excluding write-offs",
  flags: {
    ...ofGroup,
    ...place,
    ...events,
    ...asOf,
    ...output,
  },
  run: async (given, world: World) => (await import("../reads.ts")).paidCommand(world, given),
});

export const settleUp = command({
  name: "settle-up",
  about: "find the fewest payments that settle all debts",
  flags: {
    ...ofGroup,
    in: { takes: "currency", about: "convert all debts to this currency, using --rate" },
    rate: {
      takes: "rate",
      about: "value of one unit of another currency in the --in currency, such as JPY=0.0061",
      many: "repeated",
    },
    record: { about: "record the payments as made" },
    by: { takes: "names", about: "record only payments made by these members", many: "repeated" },
    date: { takes: "date", about: "date of the payments (default: today)" },
    yes: { about: "skip the confirmation prompt" },
    ...place,
    ...events,
    ...output,
  },
  run: async (given, world: World) =>
    (await import("../settle-up.ts")).settleUpCommand(world, given),
});

export const feed = command({
  name: "feed",
  about: "show the activity feed, oldest first",
  flags: {
    ...ofGroup,
    ...place,
    ...events,
    language: {
      takes: "language",
      about: "language of the feed",
      choices: ["en", "ja"],
      otherwise: "en",
    },
    ...output,
  },
  run: async (given, world: World) => (await import("../reads.ts")).feedCommand(world, given),
});

export const log = command({
  name: "log",
  about: "list entries with their numbers, newest first",
  flags: { ...ofGroup, ...place, ...events, ...output },
  run: async (given, world: World) => (await import("../log.ts")).logCommand(world, given),
});

export const why = command({
  name: "why",
  about: "list the entries that make up a member's balance",
  operands: { member: { about: "the member's name" } },
  flags: { ...ofGroup, ...place, ...events, ...output },
  run: async (given, world: World) => (await import("../log.ts")).whyCommand(world, given),
});
