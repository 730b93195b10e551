import { findForeignSyntaxHint } from "./foreign-syntax-hints.ts";

/** Hints for syntax errors, derived only from the text around the error. */

/** Returns a hint for a mistake that the text identifies with certainty. */
export function findCertainHint(text: string, offset: number): string | undefined {
  const before = getLineBefore(text, offset);
  const after = text.slice(offset, offset + 40);
  if (after.startsWith("#") && before.trim() !== "") {
    return "A comment must be on its own line. Move it above this line.";
  }
  if (/^if\b/.test(after) && /\belse\s*$/.test(before)) {
    return "Write `elif` instead of `else if`.";
  }
  if (/\bimport\b/.test(before) && after.startsWith("()")) {
    return "Import constructors by name: `from Bosatsu/Json import Json, JInt, render_Json`. `Json()` is valid only in an export.";
  }
  if (/^[\u201C\u201D\u2018\u2019]/.test(after)) {
    return "Strings use straight quotes, `\"` or `'`.";
  }
  if (after.startsWith(";"))
    return "A statement ends at the end of the line. Remove the semicolon.";
  if (/^_[a-zA-Z0-9]/.test(after)) {
    return "A name begins with a letter. `_` alone is the pattern that matches anything.";
  }
  return findForeignSyntaxHint(before, after);
}

/** Returns the first likely cause, for use when the failing rule has no hint. */
export function findLikelyHint(text: string, offset: number): string | undefined {
  const before = getLineBefore(text, offset);
  const after = text.slice(offset, offset + 20);
  if (
    after.startsWith("=") &&
    /^\w+[ \t]*$/.test(before) &&
    previousLineEndsWithOperator(text, offset)
  ) {
    return "The previous line ends with an operator, so this line continues it.";
  }
  const rules = before.trim() === "" ? lineStartRules : midLineRules;
  return rules.find((rule) => rule.after.test(after) && (rule.before?.test(before) ?? true))?.hint;
}

/** `before` matches the line up to the error, and `after` matches the text from the error onward. */
type HintRule = { readonly after: RegExp; readonly before?: RegExp; readonly hint: string };

const lineStartRules: readonly HintRule[] = [
  {
    after: /^\.[a-z`(]/,
    hint: "To continue a method chain, end the previous line with `\\`.",
  },
  {
    after: /^[-/%*+<>!$&^|?~.=]+\s/,
    hint: "Put the operator at the end of the previous line.",
  },
  {
    after: /^matches\b/,
    hint: "To branch on a value, use `match`. `matches` is a test: `value matches pattern`.",
  },
  {
    after: /^case\b/,
    hint: "Indent all `case` lines equally, and deeper than their `match`.",
  },
];

const midLineRules: readonly HintRule[] = [
  {
    after: /^=(?![-/%*+<>!$&^|?~.=])/,
    hint: "`=` binds a name at the start of a statement. To compare, use `matches` or a function such as `eq_Int`. Functions have no named or default arguments.",
  },
  {
    after: /^match\b/,
    before: /[a-zA-Z0-9_)\]}"'`][ \t]+$/,
    hint: "To test a value against a pattern, use `matches`.",
  },
  {
    after: /^matches\b/,
    before: /[a-zA-Z0-9_)\]}"'`][ \t]+$/,
    hint: "The pattern must follow `matches` on the same line.",
  },
  {
    after: /^matches\b/,
    hint: "To branch on a value, use `match`. `matches` is a test: `value matches pattern`.",
  },
  { after: /^[0-9]/, before: /(?:^|\D)0$/, hint: "An integer literal cannot have a leading zero." },
  { after: /^(?:if|else)\(/, hint: "Put a space on each side of `if` and `else`." },
  {
    after: /^\.[0-9]/,
    hint: "Destructure the value with a pattern: `(first, second) = pair`.",
  },
  {
    after: /^\(/,
    before: /[ \t]$/,
    hint: "Remove the space between the function and `(`.",
  },
  {
    after: /^\[/,
    before: /[\w)\]}]$/,
    hint: "There is no index syntax. Match a list with `[first, *rest]`, use `get_key` on a `Dict`, or use `get_Array` from `Bosatsu/Collection/Array`.",
  },
  {
    after: /^["']/,
    before: /(?:^|[^\w])[fsbr]$/,
    hint: `Strings take no prefix. Interpolate a string as \`\${name}\` and a character as \`$.{name}\`.`,
  },
  {
    after: /^(?:and|or)\b/,
    before: /\S[ \t]+$/,
    hint: "`and` and `or` are functions: `and(a, b)`, or `a.and(b)`.",
  },
  { after: /^!/, hint: "`not` is a function: `not(a)`." },
  {
    after: /^else\b/,
    hint: "After `if condition:`, `else` must start a new line. The one-line form is `a if condition else b`.",
  },
  {
    after: /^/,
    before: /(?:^|\s)case\s+$/,
    hint: "A `case` must be inside a `match`, at the same indentation as the other cases.",
  },
  {
    after: /^(?:[0-9"']|[a-zA-Z_]\w*[ \t]*(?:\n|$))/,
    before:
      /^(?!external\b).*(?:^|[\s(,[])(?!(?:else|elif|if|in|for|case|def|match|matches|recur|loop)\b)[a-zA-Z_]\w*[ \t]+$/,
    hint: "Function arguments go in parentheses: `f(x)`.",
  },
];

/** Returns whether the last line of code above ends with an operator. */
function previousLineEndsWithOperator(text: string, offset: number): boolean {
  const above = text.slice(0, text.lastIndexOf("\n", offset - 1) + 1).trimEnd();
  return /[-/%*+<>!$&^|?~.=]$/.test(above);
}

function getLineBefore(text: string, offset: number): string {
  return text.slice(text.lastIndexOf("\n", offset - 1) + 1, offset);
}
