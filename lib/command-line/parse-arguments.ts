import { findClosestName } from "./closest-name.ts";
import type { ArgValues, Command, Flag, Program } from "./command-table.ts";
import { formatHelp } from "./help.ts";
import { formatManPage } from "./manual.ts";
import { builtInFlags, formatFlag, listFlagNames, toFlagName, toRootCommand } from "./usage.ts";

/** The result of parsing a command line. */
export type ParsedCommand<Extra extends object> =
  | { readonly action: "run"; readonly command: Command<Extra>; readonly args: ArgValues }
  /** Help, the version or the man page, for standard output. */
  | { readonly action: "text"; readonly text: string }
  /** A usage error, so there is nothing to run. `errorText` is printed to standard error. */
  | { readonly action: "nothing"; readonly errorText: string };

/**
 * Parses the arguments after a program's name. Flags and operands may be mixed, `--flag=value` is the same as `--flag
 * value`, all arguments after `--` are operands, and the last value of a repeated flag wins.
 */
export function parseArguments<Extra extends object>(
  program: Program<Extra>,
  argv: readonly string[],
): ParsedCommand<Extra> {
  const state: ParserState<Extra> = {
    program,
    commandPath: [toRootCommand(program)],
    remainingArgs: [...argv],
    operands: [],
    values: new Map(),
    isAfterDoubleDash: false,
  };
  while (state.remainingArgs.length > 0) {
    const result = consumeArgument(state);
    if (result !== undefined) return result;
  }
  const command = getLast(state.commandPath);
  if (command.run === undefined)
    return { action: "nothing", errorText: formatHelp(state.commandPath) };
  const usageError = findUsageError(command, state);
  if (usageError !== undefined) return rejectUsage(state, usageError);
  return { action: "run", command, args: buildArgs(command, state) };
}

/** The state of the argument parser. */
type ParserState<Extra extends object> = {
  readonly program: Program<Extra>;
  /** The chain of commands from the program to the current subcommand. */
  readonly commandPath: Command<Extra>[];
  readonly remainingArgs: string[];
  readonly operands: string[];
  /** The flag values that have been read so far, by flag name. */
  readonly values: Map<string, string[]>;
  /** Whether `--`, which ends the flags, has been read. */
  isAfterDoubleDash: boolean;
};

function consumeArgument<Extra extends object>(
  state: ParserState<Extra>,
): ParsedCommand<Extra> | undefined {
  const arg = state.remainingArgs.shift() ?? "";
  if (state.isAfterDoubleDash || !isFlag(arg)) return consumeOperand(arg, state);
  if (arg !== "--") return consumeFlag(arg, state);
  state.isAfterDoubleDash = true;
  return undefined;
}

/** Returns whether an argument is a flag. A lone hyphen and a negative number are operands. */
function isFlag(arg: string): boolean {
  return arg.length > 1 && arg.startsWith("-") && !/^-\p{Sc}?\.?\p{Nd}/u.test(arg);
}

function consumeOperand<Extra extends object>(
  arg: string,
  state: ParserState<Extra>,
): ParsedCommand<Extra> | undefined {
  const { commandPath, remainingArgs, operands } = state;
  const command = getLast(commandPath);
  const subcommand =
    operands.length === 0 ? command.commands.find(({ name }) => name === arg) : undefined;
  if (subcommand !== undefined) {
    commandPath.push(subcommand);
    return undefined;
  }
  if (command.run !== undefined) {
    operands.push(arg);
    return undefined;
  }
  if (arg === "help") return parseHelpCommand(remainingArgs, state);
  if (remainingArgs.some((laterArg) => isBuiltInFlag("help", laterArg)))
    return { action: "text", text: formatHelp(commandPath) };
  return rejectUnknownCommand(arg, state);
}

/** Handles the `help` command: `help parked list` is the same as `parked list --help`. */
function parseHelpCommand<Extra extends object>(
  argv: readonly string[],
  state: ParserState<Extra>,
): ParsedCommand<Extra> {
  for (const arg of argv) {
    const subcommand = getLast(state.commandPath).commands.find(({ name }) => name === arg);
    if (subcommand === undefined)
      return isFlag(arg)
        ? { action: "text", text: formatHelp(state.commandPath) }
        : rejectUnknownCommand(arg, state);
    state.commandPath.push(subcommand);
  }
  return { action: "text", text: formatHelp(state.commandPath) };
}

function consumeFlag<Extra extends object>(
  arg: string,
  state: ParserState<Extra>,
): ParsedCommand<Extra> | undefined {
  const { program, commandPath } = state;
  if (isBuiltInFlag("help", arg)) return { action: "text", text: formatHelp(commandPath) };
  if (isBuiltInFlag("version", arg)) return { action: "text", text: `${program.version}\n` };
  if (isBuiltInFlag("manual", arg)) return { action: "text", text: formatManPage(program) };
  const [, flagName = arg, inlineValue] = /^(--[^=]+)=(.*)$/s.exec(arg) ?? [];
  const flagEntry = getAvailableFlags(commandPath).find(([name, flag]) =>
    listFlagNames(name, flag).includes(flagName),
  );
  if (flagEntry === undefined) return rejectUnknownFlag(flagName, state);
  const usageError = consumeValues(flagEntry, inlineValue, state);
  return usageError === undefined ? undefined : rejectUsage(state, usageError);
}

/**
 * Consumes a flag's values. Returns a usage error message if they are invalid, and otherwise undefined. `inlineValue`
 * is the text after `=`.
 */
function consumeValues<Extra extends object>(
  [name, flag]: readonly [string, Flag],
  inlineValue: string | undefined,
  { remainingArgs, values }: ParserState<Extra>,
): string | undefined {
  const previousValues = values.get(name) ?? [];
  if (flag.valueName === undefined) {
    values.set(name, previousValues);
    return inlineValue === undefined ? undefined : `${toFlagName(name)} takes no value`;
  }
  const value = inlineValue ?? remainingArgs.shift();
  if (value === undefined) return `${formatFlag(name, flag)} needs a value`;
  values.set(name, [...previousValues, value]);
  if (flag.many !== "in a row" || inlineValue !== undefined) return undefined;
  const nextFlagIndex = remainingArgs.findIndex(isFlag);
  values
    .get(name)
    ?.push(...remainingArgs.splice(0, nextFlagIndex < 0 ? remainingArgs.length : nextFlagIndex));
  return undefined;
}

/**
 * Returns the flags of a command and of its parent commands. A parent's flag can therefore be given with a subcommand,
 * as in `relay --data FOLDER rebase`.
 */
function getAvailableFlags<Extra extends object>(
  path: readonly Command<Extra>[],
): readonly [string, Flag][] {
  return path.toReversed().flatMap(({ flags }) => Object.entries(flags));
}

function isBuiltInFlag(name: keyof typeof builtInFlags, arg: string): boolean {
  return builtInFlags[name].names.some((flagName) => flagName === arg);
}

/** Returns the first usage error: a missing or extra argument, or an invalid flag value. */
function findUsageError<Extra extends object>(
  { flags, operands: operandSpecs }: Command<Extra>,
  { operands, values }: ParserState<Extra>,
): string | undefined {
  for (const [name, flag] of Object.entries(flags)) {
    const rawValues = values.get(name);
    if (rawValues === undefined && flag.isRequired === true)
      return `missing required option ${formatFlag(name, flag)}`;
    const invalidValue = rawValues?.find((value) => !isValidValue(value, flag));
    if (invalidValue !== undefined)
      return `${toFlagName(name)} takes ${describeExpectedValue(flag)}, not "${invalidValue}"`;
  }
  const operandEntries = Object.entries(operandSpecs);
  const missing = operandEntries.find(
    ([, { isOptional }], index) => index >= operands.length && isOptional !== true,
  );
  if (missing !== undefined)
    return `missing argument <${missing[1].valueName ?? missing[0]}>: ${missing[1].description}`;
  if (operands.length <= operandEntries.length || operandEntries.at(-1)?.[1].isVariadic === true)
    return undefined;
  return `unexpected argument "${operands[operandEntries.length]}"`;
}

function isValidValue(value: string, { choices, range }: Flag): boolean {
  if (choices !== undefined) return choices.includes(value);
  if (range === undefined) return true;
  return /^\d{1,15}$/.test(value) && Number(value) >= range[0] && Number(value) <= range[1];
}

function describeExpectedValue({ choices = [], range }: Flag): string {
  if (range !== undefined) return `a whole number from ${range[0]} to ${range[1]}`;
  return choices.length === 2 ? choices.join(" or ") : `one of ${choices.join(", ")}`;
}

function buildArgs<Extra extends object>(
  { flags, operands: operandSpecs }: Command<Extra>,
  { operands, values }: ParserState<Extra>,
): ArgValues {
  return Object.fromEntries([
    ...Object.entries(operandSpecs).map(([name, { isVariadic }], index) => [
      name,
      isVariadic === true ? operands.slice(index) : operands[index],
    ]),
    ...Object.entries(flags).map(([name, flag]) => [name, parseFlagValue(flag, values.get(name))]),
  ]);
}

function parseFlagValue(flag: Flag, rawValues: readonly string[] | undefined): ArgValues[string] {
  if (flag.valueName === undefined) return rawValues !== undefined;
  const values = (rawValues ?? []).map((value) =>
    flag.range === undefined ? value : Number(value),
  );
  return flag.many === undefined ? (values.at(-1) ?? flag.default) : values;
}

function rejectUnknownCommand<Extra extends object>(
  arg: string,
  state: ParserState<Extra>,
): ParsedCommand<Extra> {
  const names = getLast(state.commandPath).commands.map(({ name }) => name);
  return rejectUsage(state, `unknown command "${arg}"${formatSuggestion(arg, names)}`);
}

function rejectUnknownFlag<Extra extends object>(
  arg: string,
  state: ParserState<Extra>,
): ParsedCommand<Extra> {
  const names = [
    ...getAvailableFlags(state.commandPath).map(([name]) => toFlagName(name)),
    "--help",
    "--version",
  ];
  return rejectUsage(state, `unknown option ${arg}${formatSuggestion(arg, names)}`);
}

function formatSuggestion(arg: string, names: readonly string[]): string {
  const name = findClosestName(arg, names);
  return name === undefined ? "" : `; did you mean ${name}?`;
}

function rejectUsage<Extra extends object>(
  { commandPath }: ParserState<Extra>,
  message: string,
): ParsedCommand<Extra> {
  const name = commandPath.map((command) => command.name).join(" ");
  const invocation = commandPath.map((command) => command.invocation ?? command.name).join(" ");
  const punctuation = message.endsWith("?") ? "" : ".";
  return {
    action: "nothing",
    errorText: `${name}: ${message}${punctuation}\nRun \`${invocation} --help\` for usage.\n`,
  };
}

function getLast<Item>(items: readonly Item[]): Item {
  const last = items.at(-1);
  if (last === undefined) throw new Error("a path of commands starts with the program");
  return last;
}
