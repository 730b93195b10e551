import { helpOf } from "./help.ts";
import { manualOf } from "./manual.ts";
import { nearest } from "./nearest.ts";
import type { Command, Flag, GivenValues, Program } from "./table.ts";
import { flagName, flagText, ownFlags, topOf } from "./words.ts";

/** What a command line asks for. */
export type Asked<More extends object> =
  | { readonly asks: "run"; readonly command: Command<More>; readonly given: GivenValues }
  /** Help and the like, for standard output. */
  | { readonly asks: "text"; readonly text: string }
  /** A usage error: `why` goes to standard error. */
  | { readonly asks: "nothing"; readonly why: string };

/**
 * Reads the words after a program's name. Flags and operands may be mixed, `--flag=value` is the same as
 * `--flag value`, all words after `--` are operands, and of a flag that is given twice the last value counts.
 */
export function readArguments<More extends object>(
  program: Program<More>,
  words: readonly string[],
): Asked<More> {
  const read: Read<More> = {
    program,
    path: [topOf(program)],
    rest: [...words],
    operands: [],
    values: new Map(),
    isLiteral: false,
  };
  while (read.rest.length > 0) {
    const answer = takeWord(read);
    if (answer !== undefined) return answer;
  }
  const command = lastOf(read.path);
  if (command.run === undefined) return { asks: "nothing", why: helpOf(read.path) };
  const fault = faultOf(command, read);
  if (fault !== undefined) return refuse(read, fault);
  return { asks: "run", command, given: givenTo(command, read) };
}

/** The state of the argument parser. */
type Read<More extends object> = {
  readonly program: Program<More>;
  /** From the program to the command. */
  readonly path: Command<More>[];
  readonly rest: string[];
  readonly operands: string[];
  /** The values given so far, by flag name. */
  readonly values: Map<string, string[]>;
  /** Whether `--` was read. */
  isLiteral: boolean;
};

function takeWord<More extends object>(read: Read<More>): Asked<More> | undefined {
  const word = read.rest.shift() ?? "";
  if (read.isLiteral || !isFlag(word)) return takeOperand(word, read);
  if (word !== "--") return takeFlag(word, read);
  read.isLiteral = true;
  return undefined;
}

/** Tells whether a word is a flag. A lone hyphen and a negative number are operands. */
function isFlag(word: string): boolean {
  return word.length > 1 && word.startsWith("-") && !/^-\p{Sc}?\.?\p{Nd}/u.test(word);
}

function takeOperand<More extends object>(word: string, read: Read<More>): Asked<More> | undefined {
  const { path, rest, operands } = read;
  const command = lastOf(path);
  const below =
    operands.length === 0 ? command.commands.find(({ name }) => name === word) : undefined;
  if (below !== undefined) {
    path.push(below);
    return undefined;
  }
  if (command.run !== undefined) {
    operands.push(word);
    return undefined;
  }
  if (word === "help") return helpAbout(rest, read);
  if (rest.some((it) => isOwn("help", it))) return { asks: "text", text: helpOf(path) };
  return unknownCommand(word, read);
}

/** `help parked list` is the same as `parked list --help`. */
function helpAbout<More extends object>(words: readonly string[], read: Read<More>): Asked<More> {
  for (const word of words) {
    const below = lastOf(read.path).commands.find(({ name }) => name === word);
    if (below === undefined)
      return isFlag(word) ? { asks: "text", text: helpOf(read.path) } : unknownCommand(word, read);
    read.path.push(below);
  }
  return { asks: "text", text: helpOf(read.path) };
}

function takeFlag<More extends object>(word: string, read: Read<More>): Asked<More> | undefined {
  const { program, path } = read;
  if (isOwn("help", word)) return { asks: "text", text: helpOf(path) };
  if (isOwn("version", word)) return { asks: "text", text: `${program.version}\n` };
  if (isOwn("manual", word)) return { asks: "text", text: manualOf(program) };
  const [, long = word, attached] = /^(--[^=]+)=(.*)$/s.exec(word) ?? [];
  const found = flagsOf(path).find(([name]) => flagName(name) === long);
  if (found === undefined) return unknownFlag(long, read);
  const fault = takeValues(found, attached, read);
  return fault === undefined ? undefined : refuse(read, fault);
}

/** Consumes a flag's values, and returns a usage error if any. `attached` is the text after `=`. */
function takeValues<More extends object>(
  [name, flag]: readonly [string, Flag],
  attached: string | undefined,
  { rest, values }: Read<More>,
): string | undefined {
  const before = values.get(name) ?? [];
  if (flag.takes === undefined) {
    values.set(name, before);
    return attached === undefined ? undefined : `${flagName(name)} takes no value`;
  }
  const value = attached ?? rest.shift();
  if (value === undefined) return `${flagText(name, flag)} needs a value`;
  values.set(name, [...before, value]);
  if (flag.many !== "in a row" || attached !== undefined) return undefined;
  const end = rest.findIndex(isFlag);
  values.get(name)?.push(...rest.splice(0, end < 0 ? rest.length : end));
  return undefined;
}

/** A command takes the flags of those above it as well: `relay --data FOLDER rebase`. */
function flagsOf<More extends object>(path: readonly Command<More>[]): readonly [string, Flag][] {
  return path.toReversed().flatMap(({ flags }) => Object.entries(flags));
}

function isOwn(name: keyof typeof ownFlags, word: string): boolean {
  return ownFlags[name].names.some((it) => it === word);
}

/** Returns the first usage error: a missing or surplus argument, or a value that its flag refuses. */
function faultOf<More extends object>(
  { flags, operands: described }: Command<More>,
  { operands, values }: Read<More>,
): string | undefined {
  for (const [name, flag] of Object.entries(flags)) {
    const given = values.get(name);
    if (given === undefined && flag.isRequired === true)
      return `missing required option ${flagText(name, flag)}`;
    const unfit = given?.find((value) => !isFit(value, flag));
    if (unfit !== undefined) return `${flagName(name)} takes ${expected(flag)}, not "${unfit}"`;
  }
  const places = Object.entries(described);
  const missing = places.find(
    ([, { isOptional }], at) => at >= operands.length && isOptional !== true,
  );
  if (missing !== undefined)
    return `missing argument <${missing[1].takes ?? missing[0]}>: ${missing[1].about}`;
  if (operands.length <= places.length || places.at(-1)?.[1].isMany === true) return undefined;
  return `unexpected argument "${operands[places.length]}"`;
}

function isFit(value: string, { choices, whole }: Flag): boolean {
  if (choices !== undefined) return choices.includes(value);
  if (whole === undefined) return true;
  return /^\d{1,15}$/.test(value) && Number(value) >= whole[0] && Number(value) <= whole[1];
}

function expected({ choices = [], whole }: Flag): string {
  if (whole !== undefined) return `a whole number from ${whole[0]} to ${whole[1]}`;
  return choices.length === 2 ? choices.join(" or ") : `one of ${choices.join(", ")}`;
}

function givenTo<More extends object>(
  { flags, operands: described }: Command<More>,
  { operands, values }: Read<More>,
): GivenValues {
  return Object.fromEntries([
    ...Object.entries(described).map(([name, { isMany }], at) => [
      name,
      isMany === true ? operands.slice(at) : operands[at],
    ]),
    ...Object.entries(flags).map(([name, flag]) => [name, valueFor(flag, values.get(name))]),
  ]);
}

function valueFor(flag: Flag, given: readonly string[] | undefined): GivenValues[string] {
  if (flag.takes === undefined) return given !== undefined;
  const values = (given ?? []).map((value) => (flag.whole === undefined ? value : Number(value)));
  return flag.many === undefined ? (values.at(-1) ?? flag.otherwise) : values;
}

function unknownCommand<More extends object>(word: string, read: Read<More>): Asked<More> {
  const names = lastOf(read.path).commands.map(({ name }) => name);
  return refuse(read, `unknown command "${word}"${meant(word, names)}`);
}

function unknownFlag<More extends object>(word: string, read: Read<More>): Asked<More> {
  const names = [...flagsOf(read.path).map(([name]) => flagName(name)), "--help", "--version"];
  return refuse(read, `unknown option ${word}${meant(word, names)}`);
}

function meant(word: string, names: readonly string[]): string {
  const name = nearest(word, names);
  return name === undefined ? "" : `; did you mean ${name}?`;
}

function refuse<More extends object>({ path }: Read<More>, why: string): Asked<More> {
  const name = path.map((command) => command.name).join(" ");
  const typed = path.map((command) => command.typedAs ?? command.name).join(" ");
  const end = why.endsWith("?") ? "" : ".";
  return { asks: "nothing", why: `${name}: ${why}${end}\nRun \`${typed} --help\` for usage.\n` };
}

function lastOf<Item>(items: readonly Item[]): Item {
  const last = items.at(-1);
  if (last === undefined) throw new Error("a path of commands starts with the program");
  return last;
}
