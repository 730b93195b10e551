import type { ServerError } from "../database/session.ts";
import {
  findPlaceholders,
  isNumberInText,
  type Placeholder,
  type PlaceholderResolver,
  type TypedValue,
} from "../sql/placeholders.ts";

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

/** Returns an error's message, followed by advice for each placeholder whose type the error names. */
export function addCastHints(
  { code, message }: ServerError,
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
