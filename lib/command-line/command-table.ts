import type { CommandContext } from "./context.ts";

/**
 * The table of a program's commands, from which argument parsing, help and the manual are derived. `Extra` is the
 * context that the commands need besides files and a terminal.
 */
export type Program<Extra extends object = object> = {
  readonly name: string;
  readonly version: string;
  /** One sentence. */
  readonly description: string;
  /** The text that help prints after the list of commands. */
  readonly notes?: string | undefined;
  readonly commands: readonly Command<Extra>[];
  // A program that is a single command, such as an npm script, also has these properties.
} & Partial<Pick<Command<Extra>, "operands" | "flags" | "run" | "typedAs">>;

export type Command<Extra extends object = object> = {
  readonly name: string;
  /** What help shows in place of the name, such as `npm run rerun --`. */
  readonly typedAs?: string;
  readonly description: string;
  readonly notes?: string | undefined;
  readonly operands: Operands;
  readonly flags: Flags;
  /** The subcommands, such as `parked list` under `parked`. */
  readonly commands: readonly Command<Extra>[];
  /** Runs the command and returns the exit status. A group of commands has no `run`. */
  readonly run?: CommandRunner<Extra>["run"];
};

// Declared as a method, because TypeScript lets a method take a narrower parameter type. `command`
// below checks that this type matches the operands and flags.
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
  /** Whether the operand takes all remaining arguments. Only the last operand may. */
  readonly isMany?: boolean;
};

export type Flag = FileRole & {
  readonly description: string;
  /** A one-letter alias: `t` is typed as `-t`. */
  readonly short?: string;
  /** The placeholder for its value in help. A flag without one is a switch. */
  readonly valueName?: string;
  readonly choices?: readonly string[];
  /** The value must be an integer in this inclusive range. */
  readonly range?: readonly [min: number, max: number];
  /** The default value. */
  readonly default?: string | number;
  readonly isRequired?: boolean;
  /** Allows several values: `--args one two`, or `--tamper one --tamper two`. */
  readonly many?: "in a row" | "repeated";
};

/** How a command uses the file or directory that a value names. */
type FileRole = {
  readonly reads?: boolean;
  /** If the value names a directory, the command reads all files below it with this suffix. */
  readonly ending?: string;
  readonly writes?: boolean;
};

/** The parsed arguments of a command, typed by its table. */
export type ParsedArgs<O extends Operands, F extends Flags> = {
  readonly [Name in keyof O]: OperandValue<O[Name]>;
} & { readonly [Name in keyof F]: FlagValue<F[Name]> };

type OperandValue<O extends Operand> = O extends { readonly isMany: true }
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
>(definition: {
  readonly name: string;
  readonly description: string;
  readonly notes?: string;
  readonly operands?: O;
  readonly flags?: F;
  readonly commands?: readonly Command<Extra>[];
  readonly run: (
    args: ParsedArgs<O, F>,
    context: CommandContext & Extra,
  ) => number | Promise<number>;
}): Command<Extra> {
  const { operands = {}, flags = {}, commands = [], run, ...rest } = definition;
  return { ...rest, operands, flags, commands, run };
}

/** Defines a group of subcommands that has no action of its own. */
export function group<Extra extends object>(
  definition: Pick<Command<Extra>, "name" | "description" | "notes" | "commands">,
): Command<Extra> {
  return { ...definition, operands: {}, flags: {} };
}
