/** Returns a command's program and first argument. `env` and its variables say nothing about the program. */
export function abbreviateCommand(command: readonly string[]): string {
  const program = command.findIndex((word) => word !== "env" && !/^\w+=/.test(word));
  const start = command[0] === "env" && /^[^-]/.test(command[program] ?? "") ? program : 0;
  return command.slice(start, start + 2).join(" ");
}
