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
  const { description, examples, notes, operands, commands, run } = command;
  const names = commandPath.map(({ name, invocation }) => invocation ?? name);
  const usage = [
    ...names,
    "[options]",
    ...(commands.length === 0 ? [] : [run === undefined ? "<command>" : "[command]"]),
    formatOperands(operands),
  ];
  const exitCodes = commandPath.findLast((it) => it.exitCodes !== undefined)?.exitCodes;
  const manual = commandPath.findLast((it) => it.manual !== undefined)?.manual;
  const paragraphs = [
    `Usage: ${usage.join(" ").trimEnd()}`,
    wrapText(description, widthMax).join("\n"),
    examples && formatExamples(names, examples),
    ...listSections(command, commandPath.length === 1).map(
      ([title, rows]) => rows.length > 0 && `${title}:\n${formatTable(rows)}`,
    ),
    notes?.trim(),
    exitCodes && formatExitCodes(exitCodes),
    manual &&
      `Manual: ${manual} on the site, or README.md in the package.\nFull reference: ${names[0]} --manual | man -l -`,
  ];
  return `${paragraphs.filter(Boolean).join("\n\n")}\n`;
}

/** Returns the examples under a heading. `names` are the words that start the command. */
export function formatExamples(names: readonly string[], examples: readonly string[]): string {
  const lines = examples.map((args) => `  ${[...names, args].join(" ").trimEnd()}`);
  return ["Examples:", ...lines.map((line) => line.replaceAll("\n", " \\\n    "))].join("\n");
}

export function formatExitCodes(exitCodes: string): string {
  return wrapText(`Exit codes: ${exitCodes}.`, widthMax).join("\n");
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

type HelpRow = readonly [name: string, description: string];

type HelpSection = readonly [title: string, rows: readonly HelpRow[]];

function listSections<Extra extends object>(
  { operands, flags, commonFlags = Object.keys(flags), commands, commandGroups }: Command<Extra>,
  isProgram: boolean,
): readonly HelpSection[] {
  const toRows = (names: readonly string[]) =>
    names.flatMap((name): HelpRow[] =>
      flags[name] === undefined ? [] : [[formatFlag(name, flags[name]), describeFlag(flags[name])]],
    );
  const common = toRows(commonFlags);
  const others = toRows(Object.keys(flags).filter((name) => !commonFlags.includes(name)));
  const builtIns = (isProgram ? Object.values(builtInFlags) : [builtInFlags.help]).map(
    ({ names, description }): HelpRow => [names.join(", "), description],
  );
  return [
    [
      "Arguments",
      Object.entries(operands).map(([name, it]) => [it.valueName ?? name, it.description]),
    ],
    ...groupCommands(commands, commandGroups),
    ["Options", others.length === 0 ? [...common, ...builtIns] : common],
    ["Other options", others.length === 0 ? [] : [...others, ...builtIns]],
  ];
}

function groupCommands(
  commands: readonly Pick<Command, "name" | "description">[],
  groups: Command["commandGroups"] = {},
): readonly HelpSection[] {
  const rows = commands.map(({ name, description }): HelpRow => [name, description]);
  const grouped = Object.values(groups).flat();
  return [
    ...Object.entries(groups).map(
      ([title, names]): HelpSection => [
        title,
        names.flatMap((each) => rows.filter(([name]) => name === each)),
      ],
    ),
    [
      grouped.length === 0 ? "Commands" : "Other commands",
      rows.filter(([name]) => !grouped.includes(name)),
    ],
  ];
}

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
