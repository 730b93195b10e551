import type { CommandContext } from "./context.ts";

/**
 * The definition of a command-line program. Argument parsing, help and the man page are all derived from it. `Extra`
 * is the context that the commands need in addition to files and a terminal.
 */
export type Program<Extra extends object = object> = {
  readonly name: string;
  readonly version: string;
  /** A one-sentence summary of the program. */
  readonly description: string;
  readonly commands: readonly Command<Extra>[];
  // A program that is a single command, such as an npm script, also has these properties.
} & Partial<Pick<Command<Extra>, "operands" | "flags" | "run" | "invocation">> &
  CommandTexts;

/** The documentation of a program or command, besides its description. */
type CommandTexts = {
  /** The arguments of each example, without the command itself. A line break continues the command line. */
  readonly examples?: readonly string[];
  /** The names of the subcommands under each heading of the help. Any that are not listed follow them. */
  readonly commandGroups?: Readonly<Record<string, readonly string[]>>;
  /** Short text that help and the man page print after the options. */
  readonly notes?: string | undefined;
  /** Text that only the man page and the generated reference have. */
  readonly details?: string;
  /** The meaning of each exit code. Help falls back to that of the parent command. */
  readonly exitCodes?: string;
  /** The directory of the manual, such as `docs/race/`. Help falls back to that of the parent command. */
  readonly manual?: string;
};

export type Command<Extra extends object = object> = CommandTexts & {
  readonly name: string;
  /** The text that the user types to start the command, such as `npm run rerun --`. Help shows it instead of `name`. */
  readonly invocation?: string;
  readonly description: string;
  readonly operands: Operands;
  readonly flags: Flags;
  /** The flags that help lists first. The others follow under a heading of their own. */
  readonly commonFlags?: readonly string[];
  /** The subcommands, such as `parked list` under `parked`. */
  readonly commands: readonly Command<Extra>[];
  /** Runs the command and returns the exit status. A group of commands has no `run`. */
  readonly run?: CommandRunner<Extra>["run"];
};

// `run` is declared as a method, because TypeScript lets a method take a narrower parameter type. The function
// `command` below checks that this parameter type matches the operands and flags.
type CommandRunner<Extra> = {
  run(args: ArgValues, context: CommandContext & Extra): number | Promise<number>;
};

export type ArgValues = Readonly<Record<string, ArgValue>>;
type ArgValue = string | number | boolean | undefined | readonly (string | number)[];

/** Positional arguments, in order. */
export type Operands = Readonly<Record<string, Operand>>;

/** Flags by camel-case name: `searchBound` is `--search-bound`. */
export type Flags = Readonly<Record<string, Flag>>;

export type Operand = FileRole & {
  readonly description: string;
  /** The placeholder in help. Defaults to the operand's name. */
  readonly valueName?: string;
  readonly isOptional?: boolean;
  /** Whether the operand takes all remaining arguments. Only the last operand may set this. */
  readonly isVariadic?: boolean;
};

export type Flag = FileRole & {
  readonly description: string;
  /** A one-letter alias: `t` is typed as `-t`. */
  readonly short?: string;
  /** The placeholder for the flag's value in help. A flag without a `valueName` is a boolean switch. */
  readonly valueName?: string;
  readonly choices?: readonly string[];
  /** The value must be an integer in this inclusive range. */
  readonly range?: readonly [min: number, max: number];
  /** The default value. */
  readonly default?: string | number;
  readonly isRequired?: boolean;
  /**
   * Lets the flag take several values, either after one occurrence (`--args one two`) or by repeating the flag
   * (`--tamper one --tamper two`).
   */
  readonly many?: "in a row" | "repeated";
};

/** How a command uses the file or directory whose path is given as an argument. */
type FileRole = {
  readonly reads?: boolean;
  /** If the path is a directory, the command reads every file below it whose name ends with this suffix. */
  readonly fileSuffix?: string;
  readonly writes?: boolean;
};

/** The parsed arguments of a command. Their types are derived from the command's operand and flag definitions. */
export type ParsedArgs<O extends Operands, F extends Flags> = {
  readonly [Name in keyof O]: OperandValue<O[Name]>;
} & { readonly [Name in keyof F]: FlagValue<F[Name]> };

type OperandValue<O extends Operand> = O extends { readonly isVariadic: true }
  ? readonly string[]
  : O extends { readonly isOptional: true }
    ? string | undefined
    : string;

type FlagValue<F extends Flag> = F extends { readonly valueName: string }
  ? F extends { readonly many: string }
    ? readonly SingleFlagValue<F>[]
    : F extends { readonly isRequired: true } | { readonly default: string | number }
      ? SingleFlagValue<F>
      : SingleFlagValue<F> | undefined
  : boolean;

type SingleFlagValue<F extends Flag> = F extends { readonly choices: readonly (infer Choice)[] }
  ? Choice
  : F extends { readonly range: readonly [number, number] }
    ? number
    : string;

type EmptyRecord = Record<never, never>;

/**
 * Defines a command, and types the arguments of `run` from its operands and flags:
 *
 *     command({
 *       name: "greet",
 *       description: "greet somebody",
 *       operands: { who: { description: "their name" } },
 *       flags: { times: { valueName: "n", description: "how often", range: [1, 9], default: 1 } },
 *       run: ({ who, times }, { out }) => {
 *         out(`Hello ${who}! `.repeat(times));
 *         return 0;
 *       },
 *     });
 */
export function command<
  const O extends Operands = EmptyRecord,
  const F extends Flags = EmptyRecord,
  Extra extends object = object,
>(
  definition: CommandTexts & {
    readonly name: string;
    readonly description: string;
    readonly operands?: O;
    readonly flags?: F;
    readonly commonFlags?: readonly NoInfer<keyof F & string>[];
    readonly commands?: readonly Command<Extra>[];
    readonly run: (
      args: ParsedArgs<O, F>,
      context: CommandContext & Extra,
    ) => number | Promise<number>;
  },
): Command<Extra> {
  const { operands = {}, flags = {}, commands = [], run, ...rest } = definition;
  return { ...rest, operands, flags, commands, run };
}

/** Defines a group of subcommands that has no action of its own. */
export function group<Extra extends object>(
  definition: CommandTexts & Pick<Command<Extra>, "name" | "description" | "commands">,
): Command<Extra> {
  return { ...definition, operands: {}, flags: {} };
}
