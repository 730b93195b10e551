import { command, type Flags, group, type Program } from "@receipts/command-line/table.ts";
import { evenly } from "./command-line.ts";
import { database, output, place } from "./commands/tables/flags.ts";
import type { LedgerNeeds, World } from "./commands/world.ts";

// The commands of `evenly` that a page cannot have: they write to a ledger that is kept, or take several
// connections to a server.

const writing = {
  group: { takes: "name", about: "whose it is; a ledger of one group needs none" },
  yes: { about: "write without asking, as in a script" },
  ...place,
} as const satisfies Flags;

const date = {
  date: { takes: "date", about: "when it happened, such as 2026-10-03; today unless given" },
} as const satisfies Flags;

const amount = {
  amount: { about: "with a point before the decimals, such as 120.50" },
  currency: { about: "its code, such as EUR" },
} as const;

const names = `
A name may be short while nobody else has it. Amounts and parts go behind names:
  --paid Asha=100,Jonas   Asha paid 100.00 and Jonas the rest
  --for Asha,Jonas        the same for each; everybody in the group unless given
  --for Asha=70,Jonas     70.00 for Asha and the rest for Jonas
  --for Asha=+5,Jonas     5.00 more for Asha than for Jonas; =-5 is less
  --for Asha=2x,Jonas     two shares and one
  --for Asha=60%,Jonas=40%`;

const add = command({
  name: "add",
  about: "write down what somebody paid for others",
  notes: names,
  operands: { title: { about: "what it was for" }, ...amount },
  flags: {
    paid: { takes: "names", about: "who paid", many: "repeated", isRequired: true },
    for: { takes: "names", about: "who shares it, and how", many: "repeated" },
    ...date,
    ...writing,
  },
  run: async (given, world: World) =>
    (await import("./commands/verbs.ts")).addCommand(world, given),
});

const pay = command({
  name: "pay",
  about: "write down what a member paid another",
  operands: { from: { about: "who paid" }, to: { about: "who was paid" }, ...amount },
  flags: { ...date, ...writing },
  run: async (given, world: World) =>
    (await import("./commands/verbs.ts")).payCommand(world, given),
});

const forgive = command({
  name: "forgive",
  about: "write down that a member lets go of what another owes",
  operands: {
    creditor: { about: "who lets go" },
    debtor: { about: "who owes" },
    ...amount,
  },
  flags: { ...date, ...writing },
  run: async (given, world: World) =>
    (await import("./commands/verbs.ts")).forgiveCommand(world, given),
});

const entry = { about: "its number in the log, or the title of an expense" } as const;

const edit = command({
  name: "edit",
  about: "change what an entry says; what is not given stays",
  operands: { entry },
  flags: {
    title: { takes: "title", about: "what it was for" },
    amount: { takes: "amount", about: "how much, such as 130 or 130 USD", many: "in a row" },
    paid: { takes: "names", about: "who paid", many: "repeated" },
    for: { takes: "names", about: "who shares it, and how", many: "repeated" },
    date: { takes: "date", about: "when it happened, such as 2026-10-03" },
    ...writing,
  },
  run: async (given, world: World) =>
    (await import("./commands/verbs.ts")).editCommand(world, given),
});

const remove = command({
  name: "delete",
  about: "take an entry back",
  operands: { entry },
  flags: writing,
  run: async (given, world: World) =>
    (await import("./commands/verbs.ts")).deleteCommand(world, given),
});

const undo = command({
  name: "undo",
  about: "write the correction that the last entry needs to be undone, or another one",
  operands: { entry: { ...entry, isOptional: true } },
  flags: writing,
  run: async (given, world: World) =>
    (await import("./commands/verbs.ts")).undoCommand(world, given),
});

const { group: ofGroup, ...writingAnywhere } = writing;

const groups = group<LedgerNeeds>({
  name: "group",
  about: "people who share expenses",
  commands: [
    command({
      name: "add",
      about: "make a group, or add people to one",
      operands: { group: { about: "its name" }, members: { about: "their names", isMany: true } },
      flags: writingAnywhere,
      run: async (given, world: World) =>
        (await import("./commands/verbs.ts")).groupAddCommand(world, given),
    }),
    command({
      name: "leave",
      about: "let a member go who is at 0; new expenses are not shared with them",
      operands: { member: { about: "their name" } },
      flags: { ...date, ...writing },
      run: async (given, world: World) =>
        (await import("./commands/verbs.ts")).groupLeaveCommand(world, given),
    }),
    command({
      name: "list",
      about: "every group with its members",
      flags: place,
      run: async (given, world: World) =>
        (await import("./commands/verbs.ts")).groupListCommand(world, given),
    }),
    command({
      name: "rename",
      about: "rename a group, or with --group a member of it",
      operands: {
        from: { takes: "old", about: "the name" },
        to: { takes: "new", about: "the new one" },
      },
      flags: { group: { ...ofGroup, about: "the group of the member" }, ...writingAnywhere },
      run: async (given, world: World) =>
        (await import("./commands/verbs.ts")).groupRenameCommand(world, given),
    }),
  ],
});

const executeSchedules = command({
  name: "execute-schedules",
  about: "take the schedules of a model step by step on a server made to be thrown away",
  flags: {
    scenario: {
      takes: "file",
      about: "the yichus.scenario/1 with the statements of each step",
      isRequired: true,
      reads: true,
    },
    model: {
      takes: "file",
      about: "what `yichus interleave` found in that scenario",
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
