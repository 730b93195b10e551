/** A hint for a syntax error that comes from the habits of another language. */

type Habit = {
  /** Matches the line up to the error. */
  readonly before: RegExp;
  /** Matches the text at the error. */
  readonly here?: RegExp;
  readonly hint: string;
};

export function findHabitHint(before: string, here: string): string | undefined {
  return habits.find((row) => row.before.test(before) && (row.here?.test(here) ?? true))?.hint;
}

const typeDeclaration =
  "A type is declared as `struct Name(field: Type)`, or `enum Name: One, Other(field: Type)`.";
const lambda = "Write a function as `x -> value`, or `def name(x): value`.";

const habits: readonly Habit[] = [
  {
    before: /^[ \t]*$/,
    here: /^(?:\/\/|\/\*|--)/,
    hint: "A comment starts with `#` on its own line.",
  },
  {
    before: /(?:^|\s)(?:let|val|var|const)\s+$/,
    hint: "A binding has no keyword: write `name = value`.",
  },
  { before: /(?:^|[\s(,[])(?:fn|fun|func|function|lambda)\s+$/, hint: lambda },
  { before: /\S\s*$/, here: /^\\ *\w+ *(?:->|=>|:|\.)/, hint: lambda },
  {
    before: /(?:^|\s)return\s+$/,
    hint: "A block returns its last expression. Remove `return`.",
  },
  {
    before: /^\s*(?:try|except|finally)\s*:\s*$/,
    hint: "Bosatsu has no exceptions. Return an `Option` or your own enum.",
  },
  { before: /\?.*:[ \t]*$/, hint: "A conditional expression is written `a if condition else b`." },
  { before: /(?:^|\W)not[ \t]+$/, hint: "`not` is a function: `not(a)`." },
  {
    before: /^\s*for[ \t]+$/,
    hint: "There is no `for` statement. Build a list with `[f(x) for x in xs]`, or fold one: `xs.foldl_List(start, (sum, x) -> ...)`.",
  },
  {
    before: /^\s*while[ \t]+$/,
    hint: "There is no `while`. Write a recursive `def` that matches on a parameter with `loop` and calls itself with a smaller value.",
  },
  {
    before: /(?:^|\s)switch[ \t]+$/,
    hint: "Write `match value:`, followed by a `case pattern: value` line for each branch.",
  },
  {
    before: /(?:^|[\s(,[])new[ \t]+$/,
    hint: "Call the constructor directly: `Point(1, 2)`.",
  },
  { before: /^(?:class|interface|trait|record|data)[ \t]+$/, hint: typeDeclaration },
  { before: /^$/, here: /^case (?:class|object)\b/, hint: typeDeclaration },
  {
    before: /^struct[ \t]+\w+[ \t]*$/,
    here: /^\{/,
    hint: "Declare fields in parentheses: `struct Point(x: Int, y: Int)`.",
  },
  {
    before: /\b[A-Z]\w*\((?:[^()]*,)?[ \t]*[a-z]\w*:[ \t]*$/,
    here: /^[^A-Z]/,
    hint: "Named fields go in braces: `Point { x: 1, y: 2 }`.",
  },
  {
    before: /^[ \t]*def .*\)[ \t]*:[ \t]*$/,
    here: /^[A-Z][\w[\], ]*=/,
    hint: "The return type follows `->`: `def f(x: Int) -> Int: x`.",
  },
  {
    before: /(?::|->)[ \t]*[A-Z]\w*$/,
    here: /^</,
    hint: "Type arguments go in square brackets: `List[Int]`.",
  },
  {
    before: /(?::|->)[ \t]*[A-Z]\w*<[^>]*>[ \t]*$/,
    hint: "Type arguments go in square brackets: `List[Int]`.",
  },
  {
    before: /\S[ \t]+$/,
    here: /^is\b/,
    hint: "To test a value against a pattern, use `matches`: `value matches None`.",
  },
  {
    before: /\S[ \t]+$/,
    here: /^in [^:]*$/m,
    hint: "To test whether a list contains a literal, write `xs matches [*_, 1, *_]`.",
  },
];
