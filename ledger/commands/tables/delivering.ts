import { command, group, type Operand } from "@receipts/command-line/table.ts";
import type { LedgerNeeds, World } from "../world.ts";
import { output, place } from "./flags.ts";

// Commands that hand the outbox of an application to the ledger.

const wholeMax = 999_999_999;

const event = { about: "the event id" } as const satisfies Operand;

const rebase = command({
  name: "rebase",
  about: "resume delivery after restoring the database from a dump",
  flags: place,
  run: async (given, world: World) => (await import("../relay.ts")).rebaseCommand(world, given),
});

export const relay = command({
  name: "relay",
  about: "deliver outbox events to the ledger in transaction order",
  flags: {
    ...place,
    follow: { about: "keep polling until interrupted" },
    every: {
      takes: "ms",
      about: "polling interval when the outbox is empty",
      whole: [1, wholeMax],
      otherwise: 1000,
    },
    batch: {
      takes: "events",
      about: "number of events per batch",
      whole: [1, wholeMax],
      otherwise: 1000,
    },
    ...output,
  },
  commands: [rebase],
  run: async (given, world: World) => (await import("../relay.ts")).relayCommand(world, given),
});

export const status = command({
  name: "status",
  about: "show the relay's lag and the transactions that block it",
  flags: {
    ...place,
    alertAfter: {
      takes: "ms",
      about: "exit with code 1 if the oldest undelivered event is older than this",
      whole: [1, wholeMax],
      otherwise: 120_000,
    },
    ...output,
  },
  run: async (given, world: World) => (await import("../status.ts")).statusCommand(world, given),
});

export const parked = group<LedgerNeeds>({
  name: "parked",
  about: "manage parked events, which could not be applied",
  commands: [
    command({
      name: "list",
      about: "list parked events, oldest first",
      flags: { ...place, ...output },
      run: async (given, world: World) => (await import("../parked.ts")).parkedList(world, given),
    }),
    command({
      name: "show",
      about: "show a parked event and why it was parked",
      operands: { event },
      flags: { ...place, ...output },
      run: async (given, world: World) => (await import("../parked.ts")).parkedShow(world, given),
    }),
    command({
      name: "retry",
      about: "retry a parked event, then the events blocked behind it",
      operands: { event },
      flags: { ...place, ...output },
      run: async (given, world: World) => (await import("../parked.ts")).parkedRetry(world, given),
    }),
    command({
      name: "drop",
      about: "skip a parked event permanently; its payload is kept",
      operands: { event },
      flags: {
        ...place,
        because: {
          takes: "why",
          about: "the reason, which is stored with the event",
          isRequired: true,
        },
        ...output,
      },
      run: async (given, world: World) => (await import("../parked.ts")).parkedDrop(world, given),
    }),
  ],
});
