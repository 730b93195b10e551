import type { ArgValues, Command } from "@receipts/command-line/command-table.ts";
import { CannotRunError } from "@receipts/command-line/context.ts";
import { type CommandScope, scopeHints } from "../messages/printed-commands.ts";
import type { LedgerServices } from "./context.ts";

/**
 * Makes the commands that a warning or a refusal advises act on the same ledger and group. Standard output may be data,
 * so a report calls `scopeHints` itself.
 */
export function withScopedMessages(command: Command<LedgerServices>): Command<LedgerServices> {
  const { run } = command;
  const parent = { ...command, commands: command.commands.map(withScopedMessages) };
  if (run === undefined) return parent;
  return {
    ...parent,
    run: async (args, context) => {
      const addScope = (message: string) => scopeHints(message, getScope(args));
      try {
        return await run(args, { ...context, error: (text) => context.error(addScope(text)) });
      } catch (error) {
        if (error instanceof CannotRunError) error.message = addScope(error.message);
        throw error;
      }
    },
  };
}

function getScope(args: ArgValues): CommandScope {
  const getText = (key: keyof CommandScope) => args[key]?.toString();
  return { group: getText("group"), data: getText("data"), database: getText("database") };
}
