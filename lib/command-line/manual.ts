import type { Command, Program } from "./command-table.ts";
import { describeFlag, formatCommand } from "./help.ts";
import { builtInFlags, formatFlag } from "./usage.ts";

/** Renders the manual page of a program and all of its commands in man(7) format. */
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
    ...Object.entries(operands).flatMap(([key, operand]) =>
      formatItem(operand.valueName ?? key, operand.description),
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

/** Renders notes as a preformatted block, because their line breaks are already laid out for a terminal. */
function formatPreformatted(notes: string): readonly string[] {
  return [".nf", ...notes.trim().split("\n").map(escapeRoff), ".fi"];
}

/**
 * Escapes text for roff, the markup of man pages. In roff, a backslash starts an escape sequence, and a line that
 * begins with a dot or an apostrophe is a formatting command.
 */
function escapeRoff(text: string): string {
  const escaped = text.replaceAll("\\", "\\e").replaceAll("-", "\\-");
  return /^[.']/.test(escaped) ? `\\&${escaped}` : escaped;
}
