import { findHabitHint } from "./habits.ts";

/** Hints for syntax errors, derived only from the text around the error. */

/** Returns a hint for a mistake that the text identifies with certainty. */
export function findCertainHint(text: string, at: number): string | undefined {
  const before = lineBefore(text, at);
  const here = text.slice(at, at + 40);
  if (here.startsWith("#") && before.trim() !== "") {
    return "A comment must be on its own line. Move it above this line.";
  }
  if (/^if\b/.test(here) && /\belse\s*$/.test(before)) {
    return "Write `elif` instead of `else if`.";
  }
  if (/\bimport\b/.test(before) && here.startsWith("()")) {
    return "Import constructors by name: `from Bosatsu/Json import Json, JInt, render_Json`. `Json()` is valid only in an export.";
  }
  if (/^[\u201C\u201D\u2018\u2019]/.test(here)) {
    return "Strings use straight quotes, `\"` or `'`.";
  }
  if (here.startsWith(";")) return "A statement ends at the end of the line. Remove the semicolon.";
  if (/^_[a-zA-Z0-9]/.test(here)) {
    return "A name begins with a letter. `_` alone is the pattern that matches anything.";
  }
  return findHabitHint(before, here);
}

/** Returns the first likely cause, for use when the failing rule has no hint. */
export function findLikelyHint(text: string, at: number): string | undefined {
  const before = lineBefore(text, at);
  const here = text.slice(at, at + 20);
  if (here.startsWith("=") && /^\w+[ \t]*$/.test(before) && afterOperator(text, at)) {
    return "The previous line ends with an operator, so this line continues it.";
  }
  const table = before.trim() === "" ? atLineStart : withinLine;
  return table.find((row) => row.here.test(here) && (row.before?.test(before) ?? true))?.hint;
}

type HintRule = { readonly here: RegExp; readonly before?: RegExp; readonly hint: string };

const atLineStart: readonly HintRule[] = [
  {
    here: /^\.[a-z`(]/,
    hint: "To continue a method chain, end the previous line with `\\`.",
  },
  {
    here: /^[-/%*+<>!$&^|?~.=]+\s/,
    hint: "Put the operator at the end of the previous line.",
  },
  {
    here: /^matches\b/,
    hint: "To branch on a value, use `match`. `matches` is a test: `value matches pattern`.",
  },
  {
    here: /^case\b/,
    hint: "Indent all `case` lines equally, and deeper than their `match`.",
  },
];

const withinLine: readonly HintRule[] = [
  {
    here: /^=(?![-/%*+<>!$&^|?~.=])/,
    hint: "`=` binds a name at the start of a statement. To compare, use `matches` or a function such as `eq_Int`. Functions have no named or default arguments.",
  },
  {
    here: /^match\b/,
    before: /[a-zA-Z0-9_)\]}"'`][ \t]+$/,
    hint: "To test a value against a pattern, use `matches`.",
  },
  {
    here: /^matches\b/,
    before: /[a-zA-Z0-9_)\]}"'`][ \t]+$/,
    hint: "The pattern must follow `matches` on the same line.",
  },
  {
    here: /^matches\b/,
    hint: "To branch on a value, use `match`. `matches` is a test: `value matches pattern`.",
  },
  { here: /^[0-9]/, before: /(?:^|\D)0$/, hint: "An integer literal cannot have a leading zero." },
  { here: /^(?:if|else)\(/, hint: "Put a space on each side of `if` and `else`." },
  {
    here: /^\.[0-9]/,
    hint: "Destructure the value with a pattern: `(first, second) = pair`.",
  },
  {
    here: /^\(/,
    before: /[ \t]$/,
    hint: "Remove the space between the function and `(`.",
  },
  {
    here: /^\[/,
    before: /[\w)\]}]$/,
    hint: "There is no index syntax. Match a list with `[first, *rest]`, use `get_key` on a `Dict`, or use `get_Array` from `Bosatsu/Collection/Array`.",
  },
  {
    here: /^["']/,
    before: /(?:^|[^\w])[fsbr]$/,
    hint: `Strings take no prefix. Interpolate a string as \`\${name}\` and a character as \`$.{name}\`.`,
  },
  {
    here: /^(?:and|or)\b/,
    before: /\S[ \t]+$/,
    hint: "`and` and `or` are functions: `and(a, b)`, or `a.and(b)`.",
  },
  { here: /^!/, hint: "`not` is a function: `not(a)`." },
  {
    here: /^else\b/,
    hint: "After `if condition:`, `else` must start a new line. The one-line form is `a if condition else b`.",
  },
  {
    here: /^/,
    before: /(?:^|\s)case\s+$/,
    hint: "A `case` must be inside a `match`, at the same indentation as the other cases.",
  },
  {
    here: /^(?:[0-9"']|[a-zA-Z_]\w*[ \t]*(?:\n|$))/,
    before:
      /^(?!external\b).*(?:^|[\s(,[])(?!(?:else|elif|if|in|for|case|def|match|matches|recur|loop)\b)[a-zA-Z_]\w*[ \t]+$/,
    hint: "Function arguments go in parentheses: `f(x)`.",
  },
];

/** Returns whether the last line of code above ends with an operator. */
function afterOperator(text: string, at: number): boolean {
  const above = text.slice(0, text.lastIndexOf("\n", at - 1) + 1).trimEnd();
  return /[-/%*+<>!$&^|?~.=]$/.test(above);
}

function lineBefore(text: string, at: number): string {
  return text.slice(text.lastIndexOf("\n", at - 1) + 1, at);
}
