import type { Command, Flag, Operands, Program } from "./table.ts";

// How the names of a table are written on a command line.

/** Turns `searchBound` into `--search-bound`. A name that starts with `--` is kept as it is. */
export function flagName(name: string): string {
  if (name.startsWith("--")) return name;
  return `--${name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;
}

/** Returns a flag as help shows it: `--batch <file>`. */
export function flagText(name: string, { takes, many }: Flag): string {
  if (takes === undefined) return flagName(name);
  return `${flagName(name)} <${takes}${many === "in a row" ? "..." : ""}>`;
}

/** Returns operands as help shows them: `<value> <path...>`. */
export function operandsText(operands: Operands): string {
  return Object.entries(operands)
    .map(([name, { takes = name, isMany, isOptional }]) => {
      const text = isMany === true ? `${takes}...` : takes;
      return isOptional === true ? `[${text}]` : `<${text}>`;
    })
    .join(" ");
}

/** Returns the program itself as the group of its commands. */
export function topOf<More extends object>(program: Program<More>): Command<More> {
  return { operands: {}, flags: {}, ...program };
}

/** The flags that every program has. */
export const ownFlags = {
  help: { names: ["-h", "--help"], about: "print this help" },
  version: { names: ["-V", "--version"], about: "print the version" },
  manual: { names: ["--manual"], about: "print the man page (pipe it to `man -l -`)" },
} as const;
