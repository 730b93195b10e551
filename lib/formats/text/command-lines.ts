import { quoteArgument } from "./quote-argument.ts";

/**
 * Breaks a command into lines that can be pasted into a shell. A new line starts before each option, and before any
 * argument that would make the line longer than `columns` characters. The trailing backslash is not counted.
 */
export function formatCommandLines(command: readonly string[], columns = 56): readonly string[] {
  const [program = "", ...args] = command.map(quoteArgument);
  const lines = [program];
  for (const arg of args) {
    const line = lines.at(-1) ?? "";
    const isOption = arg.startsWith("-");
    const fits = line.length + 1 + arg.length <= columns;
    if (isOption || !fits) lines.push(`  ${arg}`);
    else lines[lines.length - 1] = `${line} ${arg}`;
  }
  return lines.map((line, index) => (index === lines.length - 1 ? line : `${line} \\`));
}

/** Splits code so that the parts with an odd index are flags, such as `--strict`. */
export function splitAtFlags(code: string): readonly string[] {
  return code.split(/(?<![\w-])(--?[a-z][\w-]*)/i);
}
