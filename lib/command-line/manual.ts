import type { Command, Program } from "./command-table.ts";
import { describeFlag, formatExamples, formatExitCodes } from "./help.ts";
import { builtInFlags, formatFlag, formatOperands, toRootCommand } from "./usage.ts";

/** Renders the manual page of a program and all of its commands in man(7) format. */
export function formatManPage<Extra extends object>(program: Program<Extra>): string {
  const { name, version, description, commands } = program;
  const text = formatTexts(toRootCommand(program), [name]);
  return [
    `.TH ${name.toUpperCase()} 1 "" "${name} ${version}"`,
    ".SH NAME",
    `${name} \\- ${escapeRoff(description)}`,
    ".SH SYNOPSIS",
    `.B ${name}`,
    "command [options]",
    ...(text === "" ? [] : [".SH DESCRIPTION", ...formatPreformatted(text)]),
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
  const { name, description, operands, flags, commands } = command;
  const text = formatTexts(command, [...parentNames, name]);
  return [
    `.SS ${escapeRoff([...parentNames, name, formatOperands(operands)].join(" ").trimEnd())}`,
    escapeRoff(`${description}.`),
    ...Object.entries(operands).flatMap(([key, operand]) =>
      formatItem(operand.valueName ?? key, operand.description),
    ),
    ...Object.entries(flags).flatMap(([key, flag]) =>
      formatItem(formatFlag(key, flag), describeFlag(flag)),
    ),
    ...(text === "" ? [] : [".PP", ...formatPreformatted(text)]),
    ...commands.flatMap((subcommand) => formatCommandSection(subcommand, [...parentNames, name])),
  ];
}

function formatTexts<Extra extends object>(
  { details, notes, examples, exitCodes }: Command<Extra>,
  names: readonly string[],
): string {
  const paragraphs = [
    details?.trim(),
    notes?.trim(),
    examples && formatExamples(names, examples),
    exitCodes && formatExitCodes(exitCodes),
  ];
  return paragraphs.filter(Boolean).join("\n\n");
}

function formatItem(name: string, description: string): readonly string[] {
  return [".TP", `.B ${escapeRoff(name)}`, escapeRoff(description)];
}

/** Renders text as a preformatted block, because its line breaks are already laid out for a terminal. */
function formatPreformatted(text: string): readonly string[] {
  return [".nf", ...text.split("\n").map(escapeRoff), ".fi"];
}

/**
 * Escapes text for roff, the markup of man pages. In roff, a backslash starts an escape sequence, and a line that
 * begins with a dot or an apostrophe is a formatting command.
 */
function escapeRoff(text: string): string {
  const escaped = text.replaceAll("\\", "\\e").replaceAll("-", "\\-");
  return /^[.']/.test(escaped) ? `\\&${escaped}` : escaped;
}
