import { habitHintAt } from "./habits.ts";

/** Hints for syntax errors, derived only from the text around the error. */

/** Returns a hint for a mistake that the text identifies with certainty. */
export function sureHintAt(text: string, at: number): string | undefined {
  const before = lineBefore(text, at);
  const here = text.slice(at, at + 40);
  if (here.startsWith("#") && before.trim() !== "") {
    return "A comment needs a line of its own: move it above this line.";
  }
  if (/^if\b/.test(here) && /\belse\s*$/.test(before)) {
    return "Write `elif` in place of `else if`.";
  }
  if (/\bimport\b/.test(before) && here.startsWith("()")) {
    return "Constructors are imported by their own names: `from Bosatsu/Json import Json, JInt, render_Json`. Only an export writes `Json()`.";
  }
  if (/^[\u201C\u201D\u2018\u2019]/.test(here)) {
    return "Strings stand between straight quotes, `\"` or `'`.";
  }
  if (here.startsWith(";")) return "A statement ends with its line: remove the semicolon.";
  if (/^_[a-zA-Z0-9]/.test(here)) {
    return "A name begins with a letter. `_` alone is the pattern that matches anything.";
  }
  return habitHintAt(before, here);
}

/** Returns the first likely cause, for use when the failing rule has no hint. */
export function plainHintAt(text: string, at: number): string | undefined {
  const before = lineBefore(text, at);
  const here = text.slice(at, at + 20);
  if (here.startsWith("=") && /^\w+[ \t]*$/.test(before) && afterOperator(text, at)) {
    return "The line above ends with an operator, so this line goes on with it.";
  }
  const table = before.trim() === "" ? atLineStart : withinLine;
  return table.find((row) => row.here.test(here) && (row.before?.test(before) ?? true))?.hint;
}

type Likely = { readonly here: RegExp; readonly before?: RegExp; readonly hint: string };

const atLineStart: readonly Likely[] = [
  {
    here: /^\.[a-z`(]/,
    hint: "A method chain goes on over a line end only after `\\` at the end of the line above.",
  },
  {
    here: /^[-/%*+<>!$&^|?~.=]+\s/,
    hint: "An operator stands at the end of a line, not at the start of the next one.",
  },
  {
    here: /^matches\b/,
    hint: "To take a value apart, write `match`; `matches` stands between a value and a pattern.",
  },
  {
    here: /^case\b/,
    hint: "The `case` lines of one `match` stand at the same indent, deeper than the `match`.",
  },
];

const withinLine: readonly Likely[] = [
  {
    here: /^=(?![-/%*+<>!$&^|?~.=])/,
    hint: "`=` names a value at the start of a statement. To compare, use a function such as `eq_Int`, or `matches`. There are no named arguments and no defaults for parameters.",
  },
  {
    here: /^match\b/,
    before: /[a-zA-Z0-9_)\]}"'`][ \t]+$/,
    hint: "To ask whether a value fits a pattern, write `matches`.",
  },
  {
    here: /^matches\b/,
    before: /[a-zA-Z0-9_)\]}"'`][ \t]+$/,
    hint: "A pattern stands after `matches`, on the same line.",
  },
  {
    here: /^matches\b/,
    hint: "To take a value apart, write `match`; `matches` stands between a value and a pattern.",
  },
  { here: /^[0-9]/, before: /(?:^|\D)0$/, hint: "A whole number does not begin with a zero." },
  { here: /^(?:if|else)\(/, hint: "A space stands on each side of `if` and of `else`." },
  {
    here: /^\.[0-9]/,
    hint: "The parts of a value are taken with a pattern: `(first, second) = pair`.",
  },
  {
    here: /^\(/,
    before: /[ \t]$/,
    hint: "No space may stand between a function and its `(`.",
  },
  {
    here: /^\[/,
    before: /[\w)\]}]$/,
    hint: "There is no indexing with brackets. Take a list apart with `match`: `[first, *rest]`. A `Dict` has `get_key`, and `Bosatsu/Collection/Array` has `get_Array`.",
  },
  {
    here: /^["']/,
    before: /(?:^|[^\w])[fsbr]$/,
    hint: `A text needs no letter before it: values stand in it as \`\${name}\`, characters as \`$.{name}\`.`,
  },
  {
    here: /^(?:and|or)\b/,
    before: /\S[ \t]+$/,
    hint: "`and` and `or` are functions: `and(a, b)`, or `a.and(b)`.",
  },
  { here: /^!/, hint: "`not` is a function: `not(a)`." },
  {
    here: /^else\b/,
    hint: "`else` begins a line of its own after an `if` with a `:`. On one line it is `a if condition else b`.",
  },
  {
    here: /^/,
    before: /(?:^|\s)case\s+$/,
    hint: "A `case` stands below a `match`, deeper than it, at the indent of its other cases.",
  },
  {
    here: /^(?:[0-9"']|[a-zA-Z_]\w*[ \t]*(?:\n|$))/,
    before:
      /^(?!external\b).*(?:^|[\s(,[])(?!(?:else|elif|if|in|for|case|def|match|matches|recur|loop)\b)[a-zA-Z_]\w*[ \t]+$/,
    hint: "A call has its arguments in parentheses: `f(x)`.",
  },
];

/** Tells whether the last line of code above ends with an operator. */
function afterOperator(text: string, at: number): boolean {
  const above = text.slice(0, text.lastIndexOf("\n", at - 1) + 1).trimEnd();
  return /[-/%*+<>!$&^|?~.=]$/.test(above);
}

function lineBefore(text: string, at: number): string {
  return text.slice(text.lastIndexOf("\n", at - 1) + 1, at);
}
