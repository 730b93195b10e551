import type { World } from "./world.ts";

/**
 * The table of a program's commands, from which argument parsing, help and the manual are derived.
 * `More` is what the commands need besides files and a terminal.
 */
export type Program<More extends object = object> = {
  readonly name: string;
  readonly version: string;
  /** One sentence. */
  readonly about: string;
  /** What help says after the list of commands. */
  readonly notes?: string | undefined;
  readonly commands: readonly Command<More>[];
  // A program that is a single command, such as an npm script, has these as well.
} & Partial<Pick<Command<More>, "operands" | "flags" | "run" | "typedAs">>;

export type Command<More extends object = object> = {
  readonly name: string;
  /** What help shows in place of the name, such as `npm run rerun --`. */
  readonly typedAs?: string;
  readonly about: string;
  readonly notes?: string | undefined;
  readonly operands: Operands;
  readonly flags: Flags;
  /** Commands below this one, such as `parked list` below `parked`. */
  readonly commands: readonly Command<More>[];
  /** Runs the command and returns the exit status. A group of commands has no `run`. */
  readonly run?: Run<More>["run"];
};

// Declared as a method, because TypeScript lets a method take a narrower parameter type. `command`
// below checks that this type matches the operands and flags.
type Run<More> = {
  run(given: GivenValues, world: World & More): number | Promise<number>;
};

export type GivenValues = Readonly<Record<string, GivenValue>>;
type GivenValue = string | number | boolean | undefined | readonly (string | number)[];

/** Positional arguments, in order. */
export type Operands = Readonly<Record<string, Operand>>;

/** By name: `searchBound` is `--search-bound`. */
export type Flags = Readonly<Record<string, Flag>>;

export type Operand = FileRole & {
  readonly about: string;
  /** The placeholder in help. Defaults to the operand's name. */
  readonly takes?: string;
  readonly isOptional?: boolean;
  /** The last operand may take all remaining words. */
  readonly isMany?: boolean;
};

export type Flag = FileRole & {
  readonly about: string;
  /** The placeholder for its value in help. A flag without one is a switch. */
  readonly takes?: string;
  readonly choices?: readonly string[];
  /** The value is a whole number between these two. */
  readonly whole?: readonly [least: number, most: number];
  /** The default value. */
  readonly otherwise?: string | number;
  readonly isRequired?: boolean;
  /** It may have several values: `--args one two`, or `--tamper one --tamper two`. */
  readonly many?: "in a row" | "repeated";
};

/** What a command does to the file or folder that a value names. */
type FileRole = {
  readonly reads?: boolean;
  /** If the value names a folder, the command reads all files below it with this ending. */
  readonly ending?: string;
  readonly writes?: boolean;
};

/** The parsed arguments of a command, typed by its table. */
export type Given<O extends Operands, F extends Flags> = {
  readonly [Name in keyof O]: OperandValue<O[Name]>;
} & { readonly [Name in keyof F]: FlagValue<F[Name]> };

type OperandValue<O extends Operand> = O extends { readonly isMany: true }
  ? readonly string[]
  : O extends { readonly isOptional: true }
    ? string | undefined
    : string;

type FlagValue<F extends Flag> = F extends { readonly takes: string }
  ? F extends { readonly many: string }
    ? readonly OneValue<F>[]
    : F extends { readonly isRequired: true } | { readonly otherwise: string | number }
      ? OneValue<F>
      : OneValue<F> | undefined
  : boolean;

type OneValue<F extends Flag> = F extends { readonly choices: readonly (infer Choice)[] }
  ? Choice
  : F extends { readonly whole: readonly [number, number] }
    ? number
    : string;

type Nothing = Record<never, never>;

/**
 * Describes a command, and checks that it is run with what it says it takes:
 *
 *     command({
 *       name: "greet",
 *       about: "greet somebody",
 *       operands: { who: { about: "their name" } },
 *       flags: { times: { takes: "n", about: "how often", whole: [1, 9], otherwise: 1 } },
 *       run: ({ who, times }, { out }) => {
 *         out(`Hello ${who}!\n`.repeat(times));
 *         return 0;
 *       },
 *     });
 */
export function command<
  const O extends Operands = Nothing,
  const F extends Flags = Nothing,
  More extends object = object,
>(described: {
  readonly name: string;
  readonly about: string;
  readonly notes?: string;
  readonly operands?: O;
  readonly flags?: F;
  readonly commands?: readonly Command<More>[];
  readonly run: (given: Given<O, F>, world: World & More) => number | Promise<number>;
}): Command<More> {
  const { operands = {}, flags = {}, commands = [], run, ...rest } = described;
  return { ...rest, operands, flags, commands, run };
}

/** Describes a group of commands that does nothing by itself. */
export function group<More extends object>(
  described: Pick<Command<More>, "name" | "about" | "notes" | "commands">,
): Command<More> {
  return { ...described, operands: {}, flags: {} };
}
