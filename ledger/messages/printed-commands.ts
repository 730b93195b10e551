import { quoteArgument } from "@receipts/formats/text/quote-argument.ts";

/** The flags that select the ledger and the group of the running command. */
export type CommandScope = {
  readonly group?: string | undefined;
  readonly data?: string | undefined;
  readonly database?: string | undefined;
};

type FlagValue = string | boolean | readonly string[] | undefined;

export function formatCommand(args: readonly string[]): string {
  return `evenly ${args.map(quoteArgument).join(" ")}`;
}

/** Returns the arguments that set these flags. `URL` stands for a server's address, which may have a password. */
export function toFlagArguments(flags: Readonly<Record<string, FlagValue>>): readonly string[] {
  return Object.entries(flags).flatMap(([key, given = false]) => {
    const flag = `--${key.replace(/[A-Z]/, (letter) => `-${letter.toLowerCase()}`)}`;
    const value = key === "database" && given ? "URL" : given;
    if (typeof value === "boolean") return value ? [flag] : [];
    return [value].flat().flatMap((it) => (it.startsWith("-") ? [`${flag}=${it}`] : [flag, it]));
  });
}

/** Matches a command in backticks. A message that the library shares may omit `evenly`. */
const hintPattern = /`(?:evenly |(?=(?:undo|pay|forgive)\b))((?:'[^'\n]*'|\\'|[^`'\\\n])+)`/g;
const groupCommandPattern = /^(?:add|pay|forgive|edit|delete|undo|log)\b/;

/** Matches a command that names its own ledger, or that a message mentions as the writer or reader of a backup. */
const unscopedPattern = /^(?:backup|restore)$| --data(?:base)? /;

/** Adds the ledger and the group to each command that a message advises, because it would act on others without them. */
export function scopeHints(message: string, { group, data, database }: CommandScope): string {
  return message.replaceAll(hintPattern, (hint, command: string) => {
    if (unscopedPattern.test(command)) return hint;
    const args = [
      ...(command === "group add" && group !== undefined ? [group, "NAMES"] : []),
      ...toFlagArguments({ group: groupCommandPattern.test(command) && group, data, database }),
    ];
    return args.length === 0 ? hint : `\`evenly ${command} ${args.map(quoteArgument).join(" ")}\``;
  });
}
