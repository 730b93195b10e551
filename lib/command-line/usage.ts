import type { Command, Flag, Operands, Program } from "./command-table.ts";

// Formats flag and operand definitions the way they are typed on a command line.

/** Turns `searchBound` into `--search-bound`. A name that starts with `--` is kept as it is. */
export function toFlagName(name: string): string {
  if (name.startsWith("--")) return name;
  return `--${name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;
}

/** Returns the names under which a flag can be typed: `-t` and `--title`. */
export function listFlagNames(name: string, { short }: Flag): readonly string[] {
  return short === undefined ? [toFlagName(name)] : [`-${short}`, toFlagName(name)];
}

/** Returns a flag as help shows it: `--batch <file>`. */
export function formatFlag(name: string, flag: Flag): string {
  const { valueName, many } = flag;
  const names = listFlagNames(name, flag).join(", ");
  if (valueName === undefined) return names;
  return `${names} <${valueName}${many === "in a row" ? "..." : ""}>`;
}

/** Returns operands as help shows them: `<value> <path...>`. */
export function formatOperands(operands: Operands): string {
  return Object.entries(operands)
    .map(([name, { valueName = name, isVariadic, isOptional }]) => {
      const text = isVariadic === true ? `${valueName}...` : valueName;
      return isOptional === true ? `[${text}]` : `<${text}>`;
    })
    .join(" ");
}

/** Converts a program to the root of its command tree. */
export function toRootCommand<Extra extends object>(program: Program<Extra>): Command<Extra> {
  return { operands: {}, flags: {}, ...program };
}

/** The flags that every program has. */
export const builtInFlags = {
  help: { names: ["-h", "--help"], description: "print this help" },
  version: { names: ["-V", "--version"], description: "print the version" },
  manual: { names: ["--manual"], description: "print the man page (pipe it to `man -l -`)" },
} as const;
