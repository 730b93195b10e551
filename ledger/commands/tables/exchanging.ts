import { command, type Flags } from "@receipts/command-line/table.ts";
import type { World } from "../world.ts";
import { events, ofGroup, place } from "./flags.ts";

// Commands that exchange files with other programs.

export const exportBook = command({
  name: "export",
  about: "export postings for another program, or a table for a spreadsheet",
  notes: `
The table format has one row per entry and one column per member, like a Splitwise export. Each row has the entry's
id, so you can correct the table in a spreadsheet and read it back with \`evenly import\`.`,
  flags: {
    ...ofGroup,
    ...place,
    ...events,
    to: {
      takes: "format",
      about: "output format",
      choices: ["csv", "jsonl", "hledger", "beancount", "table"],
      isRequired: true,
    },
    names: { about: "hledger and beancount: use names instead of ids in account names" },
    result: { takes: "file", about: "write to this file instead of stdout", writes: true },
  },
  run: async (given, world: World) => (await import("../export.ts")).exportCommand(world, given),
});

/** Flags that resolve ambiguities in an imported table. */
const tableHints = {
  dates: {
    takes: "order",
    about: "how to read ambiguous dates such as 10/4/2026",
    choices: ["day-first", "month-first"],
  },
  payments: {
    takes: "word",
    about: "the category that marks payments, if the file's language is not recognized",
  },
  encoding: {
    takes: "name",
    about: "the file's encoding if it is not UTF-8, such as windows-1250",
  },
} as const satisfies Flags;

export const importFile = command({
  name: "import",
  about: "import a CSV export of Splitwise, Spliit or evenly into a group",
  notes: `
With --own, --data or --database, rows are added to the group and unchanged rows from earlier imports are skipped.
A row that looks like a correction of an entry is shown, and needs a decision at the terminal or with --changed.
The exit code is 1 if the result does not reconcile with the file's Total balance row.
Without a ledger, the rows are printed as events for \`evenly apply\`.`,
  operands: { csv: { about: "the exported file", reads: true } },
  flags: {
    ...place,
    group: { takes: "name", about: "the group's name", isRequired: true },
    own: { about: "import into the default ledger, which `evenly add` uses" },
    as: {
      takes: "who",
      about: 'map a name in the file to a member: "Ann R.=Ann Rao"',
      many: "repeated",
    },
    changed: {
      takes: "action",
      about: "for a row that looks like a correction: update the entry, or add the row as well",
      choices: ["update", "add"],
    },
    dropMissing: {
      about: "reverse imported entries that are no longer in the file, and update changed ones",
    },
    ...tableHints,
    result: {
      takes: "file",
      about: "write the events to this file",
      writes: true,
    },
  },
  run: async ({ csv: file, ...given }, world: World) =>
    (await import("../import.ts")).importCommand(world, { ...given, file }),
});
