import { command, type Flags } from "@receipts/command-line/table.ts";
import type { World } from "../world.ts";
import { events, ofGroup, place } from "./flags.ts";

// Commands that exchange files with other programs.

export const exportBook = command({
  name: "export",
  about: "every posting for another program, or a table for people",
  notes: `
A table has a row for each entry of a group and a column for each person, as Splitwise's have. \`evenly import\` reads
it again.`,
  flags: {
    ...ofGroup,
    ...place,
    ...events,
    to: {
      takes: "format",
      about: "of the file",
      choices: ["csv", "jsonl", "hledger", "beancount", "table"],
      isRequired: true,
    },
    names: { about: "hledger and beancount: call accounts by names in place of ids" },
    result: { takes: "file", about: "write it here instead of printing it", writes: true },
  },
  run: async (given, world: World) => (await import("../exchange.ts")).exportCommand(world, given),
});

/** Flags that resolve ambiguities in an imported table. */
const tableHints = {
  dates: {
    takes: "order",
    about: "of days such as 10/4/2026, where no other day tells",
    choices: ["day-first", "month-first"],
  },
  payments: {
    takes: "word",
    about: "the category of payments, where the file's language is not known",
  },
  encoding: { takes: "name", about: "of a file that is not UTF-8, such as windows-1250" },
} as const satisfies Flags;

export const importFile = command({
  name: "import",
  about: "take the CSV that Splitwise exports for a group, again each month if you like",
  notes: `
With --own, --data or --database the file goes into the group that is there: what was imported before is known.
Without a ledger its events are printed, for \`evenly apply\`.`,
  operands: { csv: { about: "the exported file", reads: true } },
  flags: {
    ...place,
    group: { takes: "name", about: "what the group is called", isRequired: true },
    own: { about: "into your own ledger, where `evenly add` writes" },
    as: {
      takes: "who",
      about: 'who somebody in the file is in the group: "Ann R.=Ann Rao"',
      many: "repeated",
    },
    dropMissing: { about: "take back what was imported before and is no longer in the file" },
    ...tableHints,
    result: {
      takes: "file",
      about: "write the events here",
      writes: true,
    },
  },
  run: async ({ csv: file, ...given }, world: World) =>
    (await import("../exchange.ts")).importCommand(world, { ...given, file }),
});
