import { isMisspelling } from "./text/misspelling.ts";
import { quoteInput } from "./text/quote-input.ts";

// Checks the options objects of every public API, because JavaScript callers and test runners check no types.

/**
 * Every option of a type, so that the compiler rejects a table that lacks one or has one too many. An entry is `true`,
 * a check of the value, or the table of a nested object.
 */
export type OptionTable<Options> = {
  readonly [Name in NameOf<Options>]:
    | true
    | ValueCheck
    | (Name extends keyof Options ? OptionTable<NonNullable<Options[Name]>> : never);
};

/** The keys of a type, or of all the alternatives of a union. */
type NameOf<Options> = Options extends unknown ? keyof Options : never;

/** Returns `true` for a valid value, and otherwise what it must be, such as "a string". */
export type ValueCheck = (value: unknown) => true | string;

/** An unknown option or an invalid value. `path` is its key, such as `layout.scale`. */
type OptionProblem = { readonly path: string; readonly message: string };

type AnyTable = { readonly [name: string]: true | ValueCheck | AnyTable };

/**
 * Returns a problem if a key is unknown or a value is invalid. An ignored key could be the one that asks for a dry run,
 * a rule or a filter. `subject` starts the messages.
 */
export function checkOptions<Options>(
  subject: string,
  options: Options,
  table: NoInfer<OptionTable<Options>>,
): OptionProblem | undefined {
  return checkObject(options, table as AnyTable, { subject, prefix: "" });
}

type Context = { readonly subject: string; readonly prefix: string };

function checkObject(given: unknown, table: AnyTable, context: Context): OptionProblem | undefined {
  const options = (typeof given === "object" ? (given ?? {}) : {}) as Record<string, unknown>;
  const unknownKey = Object.keys(options).find(
    (key) => !Object.hasOwn(table, key) && options[key] !== undefined,
  );
  if (unknownKey !== undefined) return describeUnknown(unknownKey, Object.keys(table), context);
  for (const name in table) {
    const entry = table[name] ?? true;
    if (entry === true) continue;
    const problem = checkValue(options[name], entry, context.prefix + name, context);
    if (problem !== undefined) return problem;
  }
  return undefined;
}

/** A message does not list more names than this, as for the keys of a translation. */
const listedNamesMax = 30;

function describeUnknown(
  key: string,
  names: readonly string[],
  { subject, prefix }: Context,
): OptionProblem {
  const intended = names.find((name) => isMisspelling(key, name));
  const advice =
    intended === undefined
      ? formatAlternatives(names)
      : `Rename it to "${prefix}${intended}", or remove it.`;
  const path = prefix + key;
  return { path, message: `${subject}: unknown option ${quoteInput(path)}. ${advice}` };
}

/** The key may stand for an option with quite another name, so that removing it would lose a setting. */
function formatAlternatives(names: readonly string[]): string {
  if (names.length === 0) return "Remove it.";
  if (names.length === 1) return `Use the option ${names[0]} instead, or remove it.`;
  const options =
    names.length > listedNamesMax ? "documented options" : `options ${names.join(", ")}`;
  return `Use one of the ${options} instead, or remove it.`;
}

function checkValue(
  value: unknown,
  entry: ValueCheck | AnyTable,
  path: string,
  context: Context,
): OptionProblem | undefined {
  if (typeof entry !== "function")
    return checkObject(value, entry, { ...context, prefix: `${path}.` });
  const expected = entry(value);
  if (expected === true) return undefined;
  return { path, message: `The option ${path} must be ${expected}.` };
}
