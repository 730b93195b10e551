// biome-ignore format: one group per line
const firstWords = [
  "insert", "update", "delete", "merge", "copy", "lock", "do", "call", "execute",
  "begin", "commit", "rollback", "savepoint", "release",
  "set", "reset", "show", "discard", "close", "deallocate", "listen", "unlisten",
  "create", "alter", "drop", "comment", "grant", "revoke",
] as const;

/** The commands that have several spellings, or that differ from others with the same first word. */
const specialCommands = [
  ["select", /^[\s(]*(?:select|with|values|table)\b/],
  ["begin", /^start\s+transaction\b/],
  ["commit", /^end\b/],
  ["rollback", /^abort\b/],
  ["rollback to", /^rollback\s+(?:work\s+|transaction\s+)?to\b/],
  ["set constraints", /^set\s+constraints\b/],
  ["set snapshot", /^set\s+transaction\s+snapshot\b/],
  ["discard all", /^discard\s+all\b/],
  ["discard temp", /^discard\s+temp/],
  ["empty", /^$/],
] as const;

/** The command of one statement. `select` includes every query that starts with WITH, even one that writes. */
export type Command = (typeof firstWords)[number] | (typeof specialCommands)[number][0] | "other";

/** Returns the command of a statement, given at least its first words in lower case and without comments. */
export function readCommand(code: string): Command {
  const [first] = /^\w+/.exec(code) ?? [];
  const [special] = specialCommands.find(([, pattern]) => pattern.test(code)) ?? [];
  return special ?? firstWords.find((word) => word === first) ?? "other";
}

/** Returns whether a command is one of the given ones. */
export function isCommand(command: Command | undefined, ...commands: readonly Command[]): boolean {
  return command !== undefined && commands.includes(command);
}

/** Returns whether a command reads or writes rows, and takes a snapshot. */
export function isQuery(command: Command | undefined): boolean {
  return isCommand(command, "select", "insert", "update", "delete", "merge");
}

export function runsStoredCode(command: Command | undefined): boolean {
  return isCommand(command, "do", "call", "execute");
}

/** Returns whether a command opens or ends a transaction block. */
export function controlsTransaction(command: Command): boolean {
  return isCommand(command, "begin", "commit", "rollback");
}
