import type { Command, Program } from "./command-table.ts";
import { describeFlag, formatCommand } from "./help.ts";
import { builtInFlags, formatFlag } from "./usage.ts";

/** Writes the manual page of a program in man(7) format, with each of its commands. */
export function formatManPage<Extra extends object>(program: Program<Extra>): string {
  const { name, version, description, notes, commands } = program;
  return [
    `.TH ${name.toUpperCase()} 1 "" "${name} ${version}"`,
    ".SH NAME",
    `${name} \\- ${escapeRoff(description)}`,
    ".SH SYNOPSIS",
    `.B ${name}`,
    "command [options]",
    ...(notes === undefined ? [] : [".SH DESCRIPTION", ...formatPreformatted(notes)]),
    ".SH OPTIONS",
    ...Object.values(builtInFlags).flatMap((builtIn) =>
      formatItem(builtIn.names.join(", "), builtIn.description),
    ),
    ".SH COMMANDS",
    ...commands.flatMap((command) => formatCommandSection(command, [name])),
    "",
  ].join("\n");
}

function formatCommandSection<Extra extends object>(
  command: Command<Extra>,
  parentNames: readonly string[],
): readonly string[] {
  const { name, description, notes, operands, flags, commands } = command;
  return [
    `.SS ${escapeRoff([...parentNames, formatCommand(command)].join(" "))}`,
    escapeRoff(`${description}.`),
    ...Object.entries(operands).flatMap(([key, it]) =>
      formatItem(it.valueName ?? key, it.description),
    ),
    ...Object.entries(flags).flatMap(([key, flag]) =>
      formatItem(formatFlag(key, flag), describeFlag(flag)),
    ),
    ...(notes === undefined ? [] : [".PP", ...formatPreformatted(notes)]),
    ...commands.flatMap((subcommand) => formatCommandSection(subcommand, [...parentNames, name])),
  ];
}

function formatItem(name: string, description: string): readonly string[] {
  return [".TP", `.B ${escapeRoff(name)}`, escapeRoff(description)];
}

/** Keeps the line breaks of notes, which are already laid out for a terminal. */
function formatPreformatted(notes: string): readonly string[] {
  return [".nf", ...notes.trim().split("\n").map(escapeRoff), ".fi"];
}

/** Escapes text for roff, where a backslash starts an escape and a line that begins with a dot or a quote is a request. */
function escapeRoff(text: string): string {
  const safe = text.replaceAll("\\", "\\e").replaceAll("-", "\\-");
  return /^[.']/.test(safe) ? `\\&${safe}` : safe;
}
