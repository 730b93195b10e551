import { commandText, flagAbout } from "./help.ts";
import type { Command, Program } from "./table.ts";
import { flagText, ownFlags } from "./words.ts";

/** Writes the manual page of a program in man(7) format, with each of its commands. */
export function manualOf<More extends object>(program: Program<More>): string {
  const { name, version, about, notes, commands } = program;
  return [
    `.TH ${name.toUpperCase()} 1 "" "${name} ${version}"`,
    ".SH NAME",
    `${name} \\- ${escaped(about)}`,
    ".SH SYNOPSIS",
    `.B ${name}`,
    "command [options]",
    ...(notes === undefined ? [] : [".SH DESCRIPTION", ...asWritten(notes)]),
    ".SH OPTIONS",
    ...Object.values(ownFlags).flatMap((own) => item(own.names.join(", "), own.about)),
    ".SH COMMANDS",
    ...commands.flatMap((command) => commandLines(command, [name])),
    "",
  ].join("\n");
}

function commandLines<More extends object>(
  command: Command<More>,
  above: readonly string[],
): readonly string[] {
  const { name, about, notes, operands, flags, commands } = command;
  return [
    `.SS ${escaped([...above, commandText(command)].join(" "))}`,
    escaped(`${about}.`),
    ...Object.entries(operands).flatMap(([key, it]) => item(it.takes ?? key, it.about)),
    ...Object.entries(flags).flatMap(([key, flag]) => item(flagText(key, flag), flagAbout(flag))),
    ...(notes === undefined ? [] : [".PP", ...asWritten(notes)]),
    ...commands.flatMap((below) => commandLines(below, [...above, name])),
  ];
}

function item(name: string, about: string): readonly string[] {
  return [".TP", `.B ${escaped(name)}`, escaped(about)];
}

/** Keeps the line breaks of notes, which are already laid out for a terminal. */
function asWritten(notes: string): readonly string[] {
  return [".nf", ...notes.trim().split("\n").map(escaped), ".fi"];
}

/** A backslash starts an escape, and a line that begins with a dot or a quote would be a request. */
function escaped(text: string): string {
  const safe = text.replaceAll("\\", "\\e").replaceAll("-", "\\-");
  return /^[.']/.test(safe) ? `\\&${safe}` : safe;
}
