import { command, group, type Operand } from "@receipts/command-line/command-table.ts";
import type { LedgerCommandContext, LedgerServices } from "../context.ts";
import { locationFlags, outputFlags } from "./flags.ts";

// Commands that deliver an application's outbox to the ledger.

const MAX_FLAG_VALUE = 999_999_999;

const eventOperand = { description: "the event id" } as const satisfies Operand;

const rebase = command({
  name: "rebase",
  description: "resume delivery after a move with a dump or a logical replica",
  examples: ["--database postgres:///ledger"],
  flags: locationFlags,
  run: async (args, context: LedgerCommandContext) =>
    (await import("../relay.ts")).rebaseCommand(context, args),
});

export const relay = command({
  name: "relay",
  description: "deliver outbox events to the ledger in order",
  examples: ["--database postgres:///ledger --follow"],
  commonFlags: ["database", "follow"],
  flags: {
    ...locationFlags,
    follow: { description: "keep polling until interrupted" },
    every: {
      valueName: "ms",
      description: "polling interval when the outbox is empty",
      range: [1, MAX_FLAG_VALUE],
      default: 1000,
    },
    batch: {
      valueName: "events",
      description: "number of events per batch",
      range: [1, MAX_FLAG_VALUE],
      default: 1000,
    },
    ...outputFlags,
  },
  commands: [rebase],
  run: async (args, context: LedgerCommandContext) =>
    (await import("../relay.ts")).relayCommand(context, args),
});

export const status = command({
  name: "status",
  description: "show the lag of the relay and consumers, and what blocks them",
  examples: ["--database postgres:///ledger"],
  flags: {
    ...locationFlags,
    alertAfter: {
      valueName: "ms",
      description: "exit with code 1 if the oldest undelivered event is older than this",
      range: [1, MAX_FLAG_VALUE],
      default: 120_000,
    },
    ...outputFlags,
  },
  run: async (args, context: LedgerCommandContext) =>
    (await import("../status.ts")).statusCommand(context, args),
});

export const parked = group<LedgerServices>({
  name: "parked",
  description: "manage parked events, which could not be applied",
  examples: ["list --database postgres:///ledger"],
  commands: [
    command({
      name: "list",
      description: "list parked events, oldest first",
      examples: ["--database postgres:///ledger"],
      flags: { ...locationFlags, ...outputFlags },
      run: async (args, context: LedgerCommandContext) =>
        (await import("../parked.ts")).parkedListCommand(context, args),
    }),
    command({
      name: "show",
      description: "show a parked event and why it was parked",
      examples: ["EVENT --database postgres:///ledger"],
      operands: { event: eventOperand },
      flags: { ...locationFlags, ...outputFlags },
      run: async (args, context: LedgerCommandContext) =>
        (await import("../parked.ts")).parkedShowCommand(context, args),
    }),
    command({
      name: "retry",
      description: "retry a parked event, then the later events for its entry",
      examples: ["EVENT --database postgres:///ledger"],
      operands: { event: eventOperand },
      flags: { ...locationFlags, ...outputFlags },
      run: async (args, context: LedgerCommandContext) =>
        (await import("../parked.ts")).parkedRetryCommand(context, args),
    }),
    command({
      name: "drop",
      description: "skip a parked event permanently; its payload is kept",
      examples: ["EVENT --because duplicate --database postgres:///ledger"],
      operands: { event: eventOperand },
      flags: {
        ...locationFlags,
        because: {
          valueName: "why",
          description: "the reason, which is stored with the event",
          isRequired: true,
        },
        ...outputFlags,
      },
      run: async (args, context: LedgerCommandContext) =>
        (await import("../parked.ts")).parkedDropCommand(context, args),
    }),
  ],
});
