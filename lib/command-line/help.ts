import type { Command, Flag } from "./table.ts";
import { flagText, operandsText, ownFlags } from "./words.ts";

const widthMax = 80;

/** Returns the `--help` text of a command. `path` leads from the program to that command. */
export function helpOf<More extends object>(path: readonly Command<More>[]): string {
  const command = path.at(-1);
  if (command === undefined) return "";
  const { about, notes, operands, flags, commands, run } = command;
  const own = path.length === 1 ? Object.values(ownFlags) : [ownFlags.help];
  const sections: readonly (readonly [string, readonly Row[]])[] = [
    ["Arguments", Object.entries(operands).map(([name, it]) => [it.takes ?? name, it.about])],
    [
      "Options",
      [
        ...Object.entries(flags).map(
          ([name, flag]): Row => [flagText(name, flag), flagAbout(flag)],
        ),
        ...own.map((it): Row => [it.names.join(", "), it.about]),
      ],
    ],
    ["Commands", commands.map((it) => [commandText(it), it.about])],
  ];
  const usage = [
    ...path.map(({ name, typedAs }) => typedAs ?? name),
    "[options]",
    ...(commands.length === 0 ? [] : [run === undefined ? "<command>" : "[command]"]),
    operandsText(operands),
  ];
  const texts = [
    `Usage: ${usage.join(" ").trimEnd()}`,
    wrapped(about, widthMax).join("\n"),
    ...sections.flatMap(([title, rows]) =>
      rows.length === 0 ? [] : [`${title}:\n${table(rows)}`],
    ),
    ...(notes === undefined ? [] : [notes.trim()]),
  ];
  return `${texts.join("\n\n")}\n`;
}

/** Returns a flag's description with its choices and its default. */
export function flagAbout({ about, choices, otherwise, isRequired, many }: Flag): string {
  const more = [
    ...(choices === undefined ? [] : [choices.join(" or ")]),
    ...(otherwise === undefined ? [] : [`default: ${otherwise}`]),
    ...(isRequired === true ? ["required"] : []),
    ...(many === "repeated" ? ["may be repeated"] : []),
  ];
  return more.length === 0 ? about : `${about} (${more.join("; ")})`;
}

export function commandText<More extends object>({ name, operands }: Command<More>): string {
  return `${name} ${operandsText(operands)}`.trimEnd();
}

type Row = readonly [name: string, about: string];

function table(rows: readonly Row[]): string {
  const left = Math.max(...rows.map(([name]) => name.length)) + 4;
  return rows
    .map(([name, about]) => {
      const lines = wrapped(about, widthMax - left).join(`\n${" ".repeat(left)}`);
      return `  ${name}`.padEnd(left) + lines;
    })
    .join("\n");
}

function wrapped(text: string, width: number): readonly string[] {
  const lines: string[] = [];
  for (const word of text.split(" ")) {
    const line = lines.at(-1);
    if (line === undefined || line.length + 1 + word.length > width) lines.push(word);
    else lines[lines.length - 1] = `${line} ${word}`;
  }
  return lines;
}
