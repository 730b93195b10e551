import { command, type Flags, group, type Program } from "@receipts/command-line/table.ts";
import { evenly } from "./command-line.ts";
import { database, output, place } from "./commands/tables/flags.ts";
import type { LedgerNeeds, World } from "./commands/world.ts";

// The commands of `evenly` that a page cannot have: they write to a ledger that is kept, or take several
// connections to a server.

const writing = {
  group: { takes: "name", about: "the group; optional if the ledger has only one" },
  yes: { about: "skip the confirmation prompt" },
  ...place,
} as const satisfies Flags;

const date = {
  date: {
    takes: "date",
    about: "date of the entry, such as 2026-10-03 or yesterday (default: today)",
  },
} as const satisfies Flags;

const amount = {
  amount: { about: "such as 120.50, 120,50, €12 or 4800円" },
  currency: {
    about: "currency code, such as EUR (default: the only one that the group uses)",
    isOptional: true,
  },
} as const;

const names = `
Names can be shortened to any unique prefix. Amounts and shares follow the name:
  --paid Asha=100,Jonas   Asha paid 100.00 and Jonas the rest
  --for Asha,Jonas        split equally (default: all members of the group)
  --for Asha=70,Jonas     70.00 for Asha and the rest for Jonas
  --for Asha=+5,Jonas     5.00 more for Asha than for Jonas; =-5 is less
  --for Asha=2x,Jonas     two shares for Asha and one for Jonas
  --for Asha=60%,Jonas=40%`;

const add = command({
  name: "add",
  about: "record an expense",
  notes: names,
  operands: { title: { about: "description of the expense" }, ...amount },
  flags: {
    paid: { takes: "names", about: "who paid", many: "repeated", isRequired: true },
    for: { takes: "names", about: "who shares the expense, and how it is split", many: "repeated" },
    ...date,
    ...writing,
  },
  run: async (given, world: World) =>
    (await import("./commands/verbs.ts")).addCommand(world, given),
});

const pay = command({
  name: "pay",
  about: "record a payment from one member to another",
  operands: { from: { about: "who paid" }, to: { about: "who was paid" }, ...amount },
  flags: { ...date, ...writing },
  run: async (given, world: World) =>
    (await import("./commands/verbs.ts")).payCommand(world, given),
});

const forgive = command({
  name: "forgive",
  about: "write off a debt that one member owes another",
  operands: {
    creditor: { about: "the member who forgives the debt" },
    debtor: { about: "the member who owes it" },
    ...amount,
  },
  flags: { ...date, ...writing },
  run: async (given, world: World) =>
    (await import("./commands/verbs.ts")).forgiveCommand(world, given),
});

const entry = { about: "an entry number from `evenly log`, or an expense title" } as const;

const edit = command({
  name: "edit",
  about: "edit an entry; omitted fields keep their values",
  operands: { entry },
  flags: {
    title: { takes: "title", about: "new title" },
    amount: { takes: "amount", about: "new amount, such as 130 or 130 USD", many: "in a row" },
    paid: { takes: "names", about: "who paid", many: "repeated" },
    for: { takes: "names", about: "who shares the expense, and how it is split", many: "repeated" },
    date: { takes: "date", about: "new date, such as 2026-10-03" },
    ...writing,
  },
  run: async (given, world: World) =>
    (await import("./commands/verbs.ts")).editCommand(world, given),
});

const remove = command({
  name: "delete",
  about: "delete an entry by recording its reversal",
  operands: { entry },
  flags: writing,
  run: async (given, world: World) =>
    (await import("./commands/verbs.ts")).deleteCommand(world, given),
});

const undo = command({
  name: "undo",
  about: "undo the last command, or the given entry, by recording corrections",
  notes: `
Each undo goes one command further back, and reverses all of it: every payment of settle-up --record, every row of an
import, or a change of members or names. To redo an entry, pass the number of its reversal in \`evenly log\`.`,
  operands: { entry: { ...entry, isOptional: true } },
  flags: writing,
  run: async (given, world: World) =>
    (await import("./commands/verbs.ts")).undoCommand(world, given),
});

const { group: ofGroup, ...writingAnywhere } = writing;

const groups = group<LedgerNeeds>({
  name: "group",
  about: "manage groups and their members",
  commands: [
    command({
      name: "add",
      about: "create a group, or add members to one",
      operands: {
        group: { about: "the group's name" },
        members: { about: "the members' names", isMany: true },
      },
      flags: writingAnywhere,
      run: async (given, world: World) =>
        (await import("./commands/verbs.ts")).groupAddCommand(world, given),
    }),
    command({
      name: "leave",
      about: "remove a member whose balance is 0 from future expenses",
      operands: { member: { about: "the member's name" } },
      flags: { ...date, ...writing },
      run: async (given, world: World) =>
        (await import("./commands/verbs.ts")).groupLeaveCommand(world, given),
    }),
    command({
      name: "list",
      about: "list groups and their members",
      flags: place,
      run: async (given, world: World) =>
        (await import("./commands/verbs.ts")).groupListCommand(world, given),
    }),
    command({
      name: "rename",
      about: "rename a group, or a member if --group is given",
      operands: {
        from: { takes: "old", about: "the current name" },
        to: { takes: "new", about: "the new name" },
      },
      flags: { group: { ...ofGroup, about: "the member's group" }, ...writingAnywhere },
      run: async (given, world: World) =>
        (await import("./commands/verbs.ts")).groupRenameCommand(world, given),
    }),
  ],
});

const executeSchedules = command({
  name: "execute-schedules",
  about: "replay a model's schedules step by step on a disposable PostgreSQL server",
  flags: {
    scenario: {
      takes: "file",
      about: "a yichus.scenario/1 file with the SQL for each step",
      isRequired: true,
      reads: true,
    },
    model: {
      takes: "file",
      about: "the result of `yichus interleave` for that scenario",
      isRequired: true,
      reads: true,
    },
    ...database,
    ...output,
  },
  run: async (given, world: World) =>
    (await import("./commands/execute-schedules.ts")).executeSchedulesCommand(world, given),
});

/** All commands of `evenly` in a shell, with the everyday ones first. */
export const evenlyInShell: Program<LedgerNeeds> = {
  ...evenly,
  commands: [groups, add, pay, forgive, edit, remove, undo, ...evenly.commands, executeSchedules],
};

export const shellCommands = evenlyInShell.commands.filter((it) => !evenly.commands.includes(it));
