import { findClosestName } from "./closest-name.ts";
import type { ArgValues, Command, Flag, Program } from "./command-table.ts";
import { formatHelp } from "./help.ts";
import { formatManPage } from "./manual.ts";
import { builtInFlags, formatFlag, listFlagNames, toFlagName, toRootCommand } from "./usage.ts";

/** The result of parsing a command line. */
export type ParsedCommand<Extra extends object> =
  | { readonly asks: "run"; readonly command: Command<Extra>; readonly args: ArgValues }
  /** Help, the version or the man page, for standard output. */
  | { readonly asks: "text"; readonly text: string }
  /** A usage error. `why` goes to standard error. */
  | { readonly asks: "nothing"; readonly why: string };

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
    path: [toRootCommand(program)],
    rest: [...argv],
    operands: [],
    values: new Map(),
    isAfterDoubleDash: false,
  };
  while (state.rest.length > 0) {
    const result = consumeArgument(state);
    if (result !== undefined) return result;
  }
  const command = getLast(state.path);
  if (command.run === undefined) return { asks: "nothing", why: formatHelp(state.path) };
  const usageError = findUsageError(command, state);
  if (usageError !== undefined) return rejectUsage(state, usageError);
  return { asks: "run", command, args: buildArgs(command, state) };
}

/** The state of the argument parser. */
type ParserState<Extra extends object> = {
  readonly program: Program<Extra>;
  /** The chain of commands from the program to the current subcommand. */
  readonly path: Command<Extra>[];
  readonly rest: string[];
  readonly operands: string[];
  /** The values given so far, by flag name. */
  readonly values: Map<string, string[]>;
  /** Whether `--` was read. */
  isAfterDoubleDash: boolean;
};

function consumeArgument<Extra extends object>(
  state: ParserState<Extra>,
): ParsedCommand<Extra> | undefined {
  const arg = state.rest.shift() ?? "";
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
  const { path, rest, operands } = state;
  const command = getLast(path);
  const subcommand =
    operands.length === 0 ? command.commands.find(({ name }) => name === arg) : undefined;
  if (subcommand !== undefined) {
    path.push(subcommand);
    return undefined;
  }
  if (command.run !== undefined) {
    operands.push(arg);
    return undefined;
  }
  if (arg === "help") return parseHelpCommand(rest, state);
  if (rest.some((it) => isBuiltInFlag("help", it))) return { asks: "text", text: formatHelp(path) };
  return rejectUnknownCommand(arg, state);
}

/** Handles the `help` command: `help parked list` is the same as `parked list --help`. */
function parseHelpCommand<Extra extends object>(
  argv: readonly string[],
  state: ParserState<Extra>,
): ParsedCommand<Extra> {
  for (const arg of argv) {
    const subcommand = getLast(state.path).commands.find(({ name }) => name === arg);
    if (subcommand === undefined)
      return isFlag(arg)
        ? { asks: "text", text: formatHelp(state.path) }
        : rejectUnknownCommand(arg, state);
    state.path.push(subcommand);
  }
  return { asks: "text", text: formatHelp(state.path) };
}

function consumeFlag<Extra extends object>(
  arg: string,
  state: ParserState<Extra>,
): ParsedCommand<Extra> | undefined {
  const { program, path } = state;
  if (isBuiltInFlag("help", arg)) return { asks: "text", text: formatHelp(path) };
  if (isBuiltInFlag("version", arg)) return { asks: "text", text: `${program.version}\n` };
  if (isBuiltInFlag("manual", arg)) return { asks: "text", text: formatManPage(program) };
  const [, flagName = arg, inlineValue] = /^(--[^=]+)=(.*)$/s.exec(arg) ?? [];
  const flagEntry = getAvailableFlags(path).find(([name, flag]) =>
    listFlagNames(name, flag).includes(flagName),
  );
  if (flagEntry === undefined) return rejectUnknownFlag(flagName, state);
  const usageError = consumeValues(flagEntry, inlineValue, state);
  return usageError === undefined ? undefined : rejectUsage(state, usageError);
}

/** Consumes a flag's values, and returns a usage error if any. `inlineValue` is the text after `=`. */
function consumeValues<Extra extends object>(
  [name, flag]: readonly [string, Flag],
  inlineValue: string | undefined,
  { rest, values }: ParserState<Extra>,
): string | undefined {
  const previousValues = values.get(name) ?? [];
  if (flag.valueName === undefined) {
    values.set(name, previousValues);
    return inlineValue === undefined ? undefined : `${toFlagName(name)} takes no value`;
  }
  const value = inlineValue ?? rest.shift();
  if (value === undefined) return `${formatFlag(name, flag)} needs a value`;
  values.set(name, [...previousValues, value]);
  if (flag.many !== "in a row" || inlineValue !== undefined) return undefined;
  const nextFlagIndex = rest.findIndex(isFlag);
  values.get(name)?.push(...rest.splice(0, nextFlagIndex < 0 ? rest.length : nextFlagIndex));
  return undefined;
}

/** Returns a command's flags and those of its parent commands, which allows `relay --data FOLDER rebase`. */
function getAvailableFlags<Extra extends object>(
  path: readonly Command<Extra>[],
): readonly [string, Flag][] {
  return path.toReversed().flatMap(({ flags }) => Object.entries(flags));
}

function isBuiltInFlag(name: keyof typeof builtInFlags, arg: string): boolean {
  return builtInFlags[name].names.some((it) => it === arg);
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
  if (operands.length <= operandEntries.length || operandEntries.at(-1)?.[1].isMany === true)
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
    ...Object.entries(operandSpecs).map(([name, { isMany }], index) => [
      name,
      isMany === true ? operands.slice(index) : operands[index],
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
  const names = getLast(state.path).commands.map(({ name }) => name);
  return rejectUsage(state, `unknown command "${arg}"${formatSuggestion(arg, names)}`);
}

function rejectUnknownFlag<Extra extends object>(
  arg: string,
  state: ParserState<Extra>,
): ParsedCommand<Extra> {
  const names = [
    ...getAvailableFlags(state.path).map(([name]) => toFlagName(name)),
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
  { path }: ParserState<Extra>,
  message: string,
): ParsedCommand<Extra> {
  const name = path.map((command) => command.name).join(" ");
  const invocation = path.map((command) => command.typedAs ?? command.name).join(" ");
  const punctuation = message.endsWith("?") ? "" : ".";
  return {
    asks: "nothing",
    why: `${name}: ${message}${punctuation}\nRun \`${invocation} --help\` for usage.\n`,
  };
}

function getLast<Item>(items: readonly Item[]): Item {
  const last = items.at(-1);
  if (last === undefined) throw new Error("a path of commands starts with the program");
  return last;
}
