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

/** A misspelled option or an invalid value. `path` is its key, such as `layout.scale`. */
type OptionProblem = { readonly path: string; readonly message: string };

type AnyTable = { readonly [name: string]: true | ValueCheck | AnyTable };

/** Receives a warning. */
type Warn = (message: string) => void;

/**
 * Returns a problem if a value is invalid, or a key is a misspelling of an option that is not set. Any other unknown key
 * is reported to `warn`, once per process, so that callers can spread a larger object. `subject` starts the messages.
 */
export function checkOptions<Options>(
  subject: string,
  options: Options,
  table: NoInfer<OptionTable<Options>>,
  warn: Warn = warnOnConsole,
): OptionProblem | undefined {
  return checkObject(options, table as AnyTable, { subject, prefix: "", warn });
}

type Context = { readonly subject: string; readonly prefix: string; readonly warn: Warn };

function checkObject(given: unknown, table: AnyTable, context: Context): OptionProblem | undefined {
  const options = (typeof given === "object" ? (given ?? {}) : {}) as Record<string, unknown>;
  const unknownKeys = Object.keys(options).filter(
    (key) => !Object.hasOwn(table, key) && options[key] !== undefined,
  );
  if (unknownKeys.length > 0) {
    const absentNames = Object.keys(table).filter((name) => options[name] === undefined);
    const problem = findMisspelling(unknownKeys, absentNames, context);
    if (problem !== undefined) return problem;
    warnOnce(unknownKeys, context);
  }
  for (const name in table) {
    const entry = table[name] ?? true;
    if (entry === true) continue;
    const problem = checkValue(options[name], entry, context.prefix + name, context);
    if (problem !== undefined) return problem;
  }
  return undefined;
}

function findMisspelling(
  keys: readonly string[],
  names: readonly string[],
  { subject, prefix }: Context,
): OptionProblem | undefined {
  for (const key of keys) {
    const name = names.find((candidate) => isMisspelling(key, candidate));
    if (name === undefined) continue;
    const path = prefix + key;
    const message = `${subject}: unknown option ${quoteInput(path)}. Rename it to "${prefix}${name}", or remove it.`;
    return { path, message };
  }
  return undefined;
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

const reportedKeys = new Set<string>();

/** Keys can come from a service's requests. Beyond this many, they are forgotten, and their warnings repeat. */
const reportedKeysMax = 1000;

function warnOnce(keys: readonly string[], { subject, prefix, warn }: Context): void {
  const toId = (key: string) => `${subject} ${prefix}${key}`;
  const newKeys = keys.filter((key) => !reportedKeys.has(toId(key)));
  if (newKeys.length === 0) return;
  if (reportedKeys.size >= reportedKeysMax) reportedKeys.clear();
  for (const key of newKeys) reportedKeys.add(toId(key));
  const list = newKeys.map((key) => quoteInput(prefix + key)).join(", ");
  warn(`${subject}: ignoring the unknown ${newKeys.length === 1 ? "option" : "options"} ${list}.`);
}

function warnOnConsole(message: string): void {
  // biome-ignore lint/suspicious/noConsole: it works in a browser, and test runners show it beside the test.
  console.warn(message);
}
