/** A hint for a syntax error that comes from the habits of another language. */

type Habit = {
  /** The line up to the failure. */
  readonly before: RegExp;
  /** What stands there. */
  readonly here?: RegExp;
  readonly hint: string;
};

export function habitHintAt(before: string, here: string): string | undefined {
  return habits.find((row) => row.before.test(before) && (row.here?.test(here) ?? true))?.hint;
}

const typeDeclaration =
  "A type is declared as `struct Name(field: Type)`, or `enum Name: One, Other(field: Type)`.";
const lambda = "Write a function as `x -> value`, or `def name(x): value`.";

const habits: readonly Habit[] = [
  {
    before: /^[ \t]*$/,
    here: /^(?:\/\/|\/\*|--)/,
    hint: "A comment begins with `#` and has a line of its own.",
  },
  {
    before: /(?:^|\s)(?:let|val|var|const)\s+$/,
    hint: "A binding has no keyword: write `name = value`.",
  },
  { before: /(?:^|[\s(,[])(?:fn|fun|func|function|lambda)\s+$/, hint: lambda },
  { before: /\S\s*$/, here: /^\\ *\w+ *(?:->|=>|:|\.)/, hint: lambda },
  {
    before: /(?:^|\s)return\s+$/,
    hint: "A block gives back its last expression: leave `return` out.",
  },
  {
    before: /^\s*(?:try|except|finally)\s*:\s*$/,
    hint: "Nothing can be thrown or caught: what may fail gives back an `Option`, or an enum of your own.",
  },
  { before: /\?.*:[ \t]*$/, hint: "A choice is written `a if condition else b`." },
  { before: /(?:^|\W)not[ \t]+$/, hint: "`not` is a function: `not(a)`." },
  {
    before: /^\s*for[ \t]+$/,
    hint: "There is no `for` statement. Build a list with `[f(x) for x in xs]`, or fold one: `xs.foldl_List(start, (sum, x) -> ...)`.",
  },
  {
    before: /^\s*while[ \t]+$/,
    hint: "There is no `while`. Write a `def` that calls itself: take a parameter apart with `loop`, and call it with a smaller one.",
  },
  {
    before: /(?:^|\s)switch[ \t]+$/,
    hint: "Write `match value:`, and below it a line `case pattern: value` for each branch.",
  },
  {
    before: /(?:^|[\s(,[])new[ \t]+$/,
    hint: "A value is made by a call of its constructor alone: `Point(1, 2)`.",
  },
  { before: /^(?:class|interface|trait|record|data)[ \t]+$/, hint: typeDeclaration },
  { before: /^$/, here: /^case (?:class|object)\b/, hint: typeDeclaration },
  {
    before: /^struct[ \t]+\w+[ \t]*$/,
    here: /^\{/,
    hint: "Fields stand in parentheses: `struct Point(x: Int, y: Int)`.",
  },
  {
    before: /\b[A-Z]\w*\((?:[^()]*,)?[ \t]*[a-z]\w*:[ \t]*$/,
    here: /^[^A-Z]/,
    hint: "Fields by their names stand in braces: `Point { x: 1, y: 2 }`.",
  },
  {
    before: /^[ \t]*def .*\)[ \t]*:[ \t]*$/,
    here: /^[A-Z][\w[\], ]*=/,
    hint: "The type of a result stands after `->`: `def f(x: Int) -> Int: x`.",
  },
  {
    before: /(?::|->)[ \t]*[A-Z]\w*$/,
    here: /^</,
    hint: "The parts of a type stand in brackets: `List[Int]`.",
  },
  {
    before: /(?::|->)[ \t]*[A-Z]\w*<[^>]*>[ \t]*$/,
    hint: "The parts of a type stand in brackets: `List[Int]`.",
  },
  {
    before: /\S[ \t]+$/,
    here: /^is\b/,
    hint: "To ask what a value is, write `value matches None`, with any pattern.",
  },
  {
    before: /\S[ \t]+$/,
    here: /^in [^:]*$/m,
    hint: "To test whether a list contains a literal, write `xs matches [*_, 1, *_]`.",
  },
];
