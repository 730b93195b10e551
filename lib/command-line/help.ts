import type { Command, Flag } from "./command-table.ts";
import { builtInFlags, formatFlag, formatOperands } from "./usage.ts";

const widthMax = 80;

/**
 * Returns the `--help` text of a command. `commandPath` is the chain of commands from the program down to that
 * command.
 */
export function formatHelp<Extra extends object>(commandPath: readonly Command<Extra>[]): string {
  const command = commandPath.at(-1);
  if (command === undefined) return "";
  const { description, notes, operands, flags, commands, run } = command;
  const builtIns = commandPath.length === 1 ? Object.values(builtInFlags) : [builtInFlags.help];
  const sections: readonly (readonly [string, readonly HelpRow[]])[] = [
    [
      "Arguments",
      Object.entries(operands).map(([name, operand]) => [
        operand.valueName ?? name,
        operand.description,
      ]),
    ],
    [
      "Options",
      [
        ...Object.entries(flags).map(
          ([name, flag]): HelpRow => [formatFlag(name, flag), describeFlag(flag)],
        ),
        ...builtIns.map(
          (builtInFlag): HelpRow => [builtInFlag.names.join(", "), builtInFlag.description],
        ),
      ],
    ],
    ["Commands", commands.map((subcommand) => [formatCommand(subcommand), subcommand.description])],
  ];
  const usage = [
    ...commandPath.map(({ name, invocation }) => invocation ?? name),
    "[options]",
    ...(commands.length === 0 ? [] : [run === undefined ? "<command>" : "[command]"]),
    formatOperands(operands),
  ];
  const paragraphs = [
    `Usage: ${usage.join(" ").trimEnd()}`,
    wrapText(description, widthMax).join("\n"),
    ...sections.flatMap(([title, rows]) =>
      rows.length === 0 ? [] : [`${title}:\n${formatTable(rows)}`],
    ),
    ...(notes === undefined ? [] : [notes.trim()]),
  ];
  return `${paragraphs.join("\n\n")}\n`;
}

/** Returns a flag's description with its choices and its default. */
export function describeFlag({
  description,
  choices,
  default: defaultValue,
  isRequired,
  many,
}: Flag): string {
  const details = [
    ...(choices === undefined ? [] : [choices.join(" or ")]),
    ...(defaultValue === undefined ? [] : [`default: ${defaultValue}`]),
    ...(isRequired === true ? ["required"] : []),
    ...(many === "repeated" ? ["may be repeated"] : []),
  ];
  return details.length === 0 ? description : `${description} (${details.join("; ")})`;
}

export function formatCommand<Extra extends object>({ name, operands }: Command<Extra>): string {
  return `${name} ${formatOperands(operands)}`.trimEnd();
}

type HelpRow = readonly [name: string, description: string];

function formatTable(rows: readonly HelpRow[]): string {
  const nameWidth = Math.max(...rows.map(([name]) => name.length)) + 4;
  return rows
    .map(([name, description]) => {
      const lines = wrapText(description, widthMax - nameWidth).join(`\n${" ".repeat(nameWidth)}`);
      return `  ${name}`.padEnd(nameWidth) + lines;
    })
    .join("\n");
}

function wrapText(text: string, width: number): readonly string[] {
  const lines: string[] = [];
  for (const word of text.split(" ")) {
    const line = lines.at(-1);
    if (line === undefined || line.length + 1 + word.length > width) lines.push(word);
    else lines[lines.length - 1] = `${line} ${word}`;
  }
  return lines;
}
