import { CannotRunError } from "@receipts/command-line/context.ts";
import type { SnapshotStep } from "@receipts/formats/ledger/snapshot.ts";
import { readGroupStates } from "../../reads/snapshot.ts";
import type { Database } from "../../store/database.ts";
import type { LedgerCommandContext, StepsByGroup } from "../context.ts";
import type { FileCommand } from "./parse-commands.ts";

/** Executes the commands of a file in an in-memory ledger. Returns those that appended journals. */
export async function executeCommands(
  context: LedgerCommandContext,
  database: Database,
  commands: readonly FileCommand[],
): Promise<StepsByGroup> {
  const stepsByGroup = new Map<string, SnapshotStep[]>();
  for (const line of commands) {
    context.progress(`executing ${line.place}`);
    const output = await executeCommand(context, database, line);
    let isStep = false;
    for (const { group, journalCount, balances } of await readGroupStates(database)) {
      const steps = stepsByGroup.get(group) ?? [];
      stepsByGroup.set(group, steps);
      const before = steps.at(-1)?.journals.at(-1) ?? 0;
      const journals = Array.from({ length: journalCount - before }, (_, at) => before + at + 1);
      if (journals.length === 0) continue;
      steps.push({ command: line.text, comment: line.comment, journals, balances });
      isStep = true;
    }
    // For example, `forgive --all` may find nothing to forgive.
    if (!isStep && line.words[0] !== "group") context.error(`${line.place}: ${output}`);
  }
  return stepsByGroup;
}

/** Returns what the command printed. The fixed ids and clock exist only in this context, whose `open` returns nothing but the in-memory ledger. */
async function executeCommand(
  context: LedgerCommandContext,
  database: Database,
  { command, args, place, seed, today }: FileCommand,
): Promise<string> {
  let output = "";
  const lineContext: LedgerCommandContext = {
    ...context,
    open: async () => ({ ...database, close: async () => undefined }),
    idsAndClock: { now: () => `${today}T00:00:00.000Z`, newId: () => seed },
    user: {
      getDefaultDirectory: () => ({ path: place, hasLedger: true }),
      today: () => today,
      ask: async () => undefined,
    },
    progress: () => undefined,
    out: (text) => {
      output += text;
    },
    error: (text) => context.error(`${place}: ${text}`),
  };
  try {
    await command.run?.({ ...args, yes: true }, lineContext);
    return output;
  } catch (error) {
    if (error instanceof CannotRunError) error.message = `${place}: ${error.message}`;
    throw error;
  }
}
