/** Returns the arguments of each command that a refusal prints. */
export function listPrintedCommands(message: string): readonly (readonly string[])[] {
  return [...message.matchAll(/^ {2}evenly (import .*)$/gm)].map(([, line = ""]) =>
    [...line.matchAll(/'([^']*)'|\S+/g)].map(([word, quoted]) => quoted ?? word),
  );
}

/** Returns the printed command with which a file replaces its earlier version, without the flag for its ledger. */
export function findReplacingCommand(message: string): readonly string[] | undefined {
  const commands = listPrintedCommands(message);
  const command = commands.find((args) => args.includes("--replaces")) ?? commands[0];
  const position = command?.findIndex((word) => word === "--data" || word === "--database") ?? -1;
  return position === -1 ? command : command?.toSpliced(position, 2);
}
