import type { ArgValues, Command } from "@receipts/command-line/command-table.ts";
import { CannotRunError } from "@receipts/command-line/context.ts";
import { parseArguments } from "@receipts/command-line/parse-arguments.ts";
import { parseDateInput } from "../../operations/input/parse-date.ts";
import { type LedgerCommandContext, type LedgerServices, readText } from "../context.ts";
import { type CommandLine, splitLines } from "./split-lines.ts";

/** A command with the seed and the date that its file gives it, so that the file always gives the same bytes. */
export type FileCommand = CommandLine & {
  readonly command: Command<LedgerServices>;
  readonly args: ArgValues;
  readonly seed: string;
  readonly today: string;
};

const advice =
  "A command file takes add, pay, forgive, edit, delete, undo, settle-up --record, and group add, leave and rename";

/** The date of the lines above the first entry, which can only change groups. */
const firstDay = "1970-01-01";

/** Reads and checks every line of a command file. */
export function parseCommands(context: LedgerCommandContext, path: string): readonly FileCommand[] {
  const lines = splitLines(path, readText(context, path));
  if (lines.length === 0)
    throw new CannotRunError(
      `${path} has no commands. Start with a line such as: group add Flat Ann Bea`,
    );
  const repeats = new Map<string, number>();
  let today: string | undefined;
  return lines.map((line) => {
    const { command, args } = parseCommand(line, context.fileCommands);
    const date = args["date"]?.toString();
    const day = "date" in args ? parseDay(line, date, today) : undefined;
    if (day !== undefined && day > (today ?? "")) today = day;
    // The seed has the words and not the line's number, so that other lines do not move its leftover cents.
    const key = JSON.stringify(line.words);
    const count = (repeats.get(key) ?? 0) + 1;
    repeats.set(key, count);
    return {
      ...line,
      command,
      args: date === undefined ? args : { ...args, date: day },
      seed: `${key} ${count}`,
      today: today ?? firstDay,
    };
  });
}

function parseCommand({ place, words }: CommandLine, commands: LedgerServices["fileCommands"]) {
  const refuse = (problem: string) => new CannotRunError(`${place}: ${problem}`);
  const [name = ""] = words;
  if (!commands.some((command) => command.name === name))
    throw refuse(`"${name}" is not a command of a command file. ${advice}`);
  if (name === "group" && words.length === 1) throw refuse(`the command is incomplete. ${advice}`);
  const parsed = parseArguments({ name: "evenly", version: "", description: "", commands }, words);
  if (parsed.action === "nothing") throw refuse(parsed.errorText.replaceAll(/^evenly |\n.*/gs, ""));
  if (parsed.action === "text" || !("yes" in parsed.args) || parsed.args["record"] === false)
    throw refuse(`this command changes nothing. ${advice}`);
  const flag = ["data", "database", "events", "commands", "result"].find(
    (each) => parsed.args[each] !== undefined,
  );
  if (flag !== undefined)
    throw refuse(`a line changes only the file's own ledger. Remove --${flag}`);
  return parsed;
}

function parseDay({ place }: CommandLine, date: string | undefined, today: string | undefined) {
  const day = parseDateInput(date, { today });
  if (day.ok) return day.value;
  const problem =
    today === undefined && parseDateInput(date, { today: "2026-10-03" }).ok
      ? "the first entry needs a complete date, such as --date 2026-10-03"
      : day.error.message;
  throw new CannotRunError(`${place}: ${problem}`);
}
