import { RaceProblem } from "../common/problem.ts";

/**
 * A placeholder such as `/*stock*\/1`. The comment names a column that was read earlier, and the literal after it is a
 * sample value. Both are replaced with the value that was read.
 */
type Placeholder = {
  /** The transaction that read the column. Only placeholders in rules specify a transaction. */
  readonly transactionName: string | undefined;
  readonly column: string;
  /**
   * Whether the sample value follows the comment without a space. With a space, the comment may not be meant as a
   * placeholder.
   */
  readonly isSampleAdjacent: boolean;
  readonly sample: string;
};

const identifierPattern = String.raw`[\p{L}_][\p{L}\p{N}_$]*`;
const samplePattern = String.raw`'(?:[^']|'')*'|-?\d+(?:\.\d+)?(?![\w.])|(?:true|false|null)\b`;
const placeholderPattern = new RegExp(
  String.raw`/\*\s*(?:(${identifierPattern})\.)?(${identifierPattern})\s*\*/(\s*)(${samplePattern})`,
  "giu",
);

/** Matches a comment that looks like a placeholder, but directly precedes something other than a supported sample. */
const unsupportedSamplePattern = new RegExp(
  String.raw`/\*(?:${identifierPattern}\.)?${identifierPattern}\*/(?=[\w(.+-])(?!${samplePattern})`,
  "giu",
);

/** The SQLSTATEs of an undefined or ambiguous function or operator, a type mismatch, and an impossible cast. */
const typeErrorCodes = ["42883", "42725", "42804", "42846"];

/** The types that are substituted as the sample's type would be, so that a cast is not what is missing. */
const plainTypes = ["text", "character varying", "boolean", "smallint", "integer"];

/** The casts to suggest for number types. A floating-point value is not cast to `integer`, which would round it. */
const numberCasts: Readonly<Record<string, string>> = {
  real: "numeric",
  "double precision": "numeric",
  numeric: "integer",
  bigint: "integer",
};

/** Returns the comments that are probably meant as placeholders, but are not replaced. */
export function findUnsupportedPlaceholders(text: string): readonly string[] {
  return text.match(unsupportedSamplePattern) ?? [];
}

export function findPlaceholders(text: string): readonly Placeholder[] {
  return [...text.matchAll(placeholderPattern)].map(toPlaceholder);
}

/** A value in the server's text format, with the name of its type if that is known. */
export type TypedValue = { readonly text: string | null; readonly type: string | undefined };

/** The values that a transaction has read: the first row of each result, by column. */
export type ColumnValues = Readonly<Record<string, TypedValue>>;

/** Returns the value for a placeholder, or `undefined` if the comment is not meant as one. */
export type PlaceholderResolver = (placeholder: Placeholder) => TypedValue | undefined;

/**
 * Returns the value of a column that was read earlier. Throws if there is no such column, with a message that begins
 * with `errorSubject`.
 */
export function getColumnValue(
  values: ColumnValues,
  column: string,
  errorSubject: string,
  line?: number,
): TypedValue {
  const name = findName(Object.keys(values), column);
  const value = name === undefined ? undefined : values[name];
  if (value !== undefined) return value;
  const columnList = Object.keys(values).join(", ") || "none";
  throw new RaceProblem(
    `${errorSubject} read a column ${column} (columns read: ${columnList})`,
    line,
  );
}

/** Replaces each placeholder and its sample with a value, unless `resolve` returns `undefined`. */
export function fillPlaceholders(text: string, resolve: PlaceholderResolver): string {
  let [filled, offset] = ["", 0];
  for (const match of text.matchAll(placeholderPattern)) {
    const placeholder = toPlaceholder(match);
    const value = resolve(placeholder);
    if (value === undefined) continue;
    filled += text.slice(offset, match.index);
    offset = match.index + match[0].length;
    const adjacentCharacters = `${filled.trimEnd().slice(-1)}${text.slice(offset).trimStart().slice(0, 1)}`;
    const isNumber = isNumberInText(placeholder, value) && !adjacentCharacters.endsWith(":");
    const literal = toSqlLiteral(
      isNumber ? { ...value, type: "integer" } : value,
      adjacentCharacters,
    );
    // The comment may have been the only separator, as in `limit/*n*/1`.
    filled += `${/[\w']$/.test(filled) ? " " : ""}${literal}`;
  }
  return `${filled}${text.slice(offset)}`;
}

/** Finds a name by exact match, or failing that case-insensitively, as SQL does for unquoted names. */
export function findName(names: readonly string[], requested: string): string | undefined {
  if (names.includes(requested)) return requested;
  return names.find((candidate) => candidate.toLowerCase() === requested.toLowerCase());
}

/** Returns an error's message, followed by advice for each placeholder whose type the error names. */
export function addCastHints(
  { code, message }: { readonly code: string; readonly message: string },
  text: string,
  resolve: PlaceholderResolver,
): string {
  if (!typeErrorCodes.includes(code)) return message;
  const hints = findPlaceholders(text).flatMap((placeholder) => {
    const value = resolve(placeholder);
    return (value && formatHint(placeholder, value, message)) ?? [];
  });
  return [message, ...new Set(hints)].join(". ");
}

function formatHint(
  placeholder: Placeholder,
  value: TypedValue,
  message: string,
): string | undefined {
  const { transactionName, column, sample } = placeholder;
  const { text, type = "text" } = value;
  const comment = `/*${transactionName === undefined ? "" : `${transactionName}.`}${column}*/`;
  if (isNumberInText(placeholder, value)) {
    return /\b(?:integer|bigint|numeric)\b/.test(message)
      ? `${comment} is substituted as a number, because ${sample} is one; to keep the type ${type}, write ${comment}'${sample}'`
      : undefined;
  }
  const isFraction = type === "numeric" && text?.includes(".");
  if (plainTypes.includes(type) || isFraction || !message.includes(type)) return undefined;
  return `${comment} has the type of its column, ${type}; if the statement needs another, add a cast, as in ${comment}${sample}::${numberCasts[type] ?? "text"}`;
}

function toPlaceholder(match: RegExpMatchArray): Placeholder {
  const [, transactionName, column = "", whitespace, sample = ""] = match;
  return { transactionName, column, isSampleAdjacent: whitespace === "", sample };
}

const textTypes = ["text", "character varying", "json", "jsonb"];

/** Matches the numerals that PostgreSQL prints as they are written, unlike `007`. */
const plainNumeralPattern = /^-?(?:0|[1-9]\d*)(?:\.\d+)?$/;

/**
 * Returns whether a text or JSON value stands for a number, because its sample is one. As strings, `'10' >= '9'` would
 * be false.
 */
function isNumberInText({ sample }: Placeholder, { text, type = "" }: TypedValue): boolean {
  return (
    textTypes.includes(type) &&
    /^-?\d/.test(sample) &&
    (text === null || plainNumeralPattern.test(text))
  );
}

/** A `bigint` below this magnitude needs no cast, because it behaves like an `integer` except in a multiplication. */
const uncastBigintMax = 2 ** 15;

/** Converts a value to a SQL literal of the same type. The cast is omitted where it would make no difference. */
function toSqlLiteral({ text, type }: TypedValue, adjacentCharacters: string): string {
  if (text === null) {
    return type !== undefined && /[-+*/%]/.test(adjacentCharacters) ? `null::${type}` : "null";
  }
  const quoted = `'${text.replaceAll("'", "''")}'`;
  const numeral = text.startsWith("-") ? `(${text})` : text;
  switch (type) {
    case undefined:
    case "text":
    case "character varying":
      return quoted;
    case "boolean":
      return text === "t" ? "true" : "false";
    case "smallint":
    case "integer":
      return numeral;
    case "bigint":
      return Math.abs(Number(text)) < uncastBigintMax && !adjacentCharacters.includes("*")
        ? numeral
        : `${numeral}::bigint`;
    default:
      return type === "numeric" && text.includes(".") ? numeral : `${quoted}::${type}`;
  }
}
