/** Returns a command's program and first argument, and an ellipsis if it has more. `env` and its variables say nothing about the program. */
export function abbreviateCommand(command: readonly string[]): string {
  const program = command.findIndex((word) => word !== "env" && !/^\w+=/.test(word));
  const start = command[0] === "env" && /^[^-]/.test(command[program] ?? "") ? program : 0;
  const words = command.slice(start, start + 2);
  return words.join(" ") + (words.length < command.length ? "\u00a0…" : "");
}
