/** A hint for a syntax error that is caused by using the syntax of another language. */

type ForeignSyntaxRule = {
  /** Matches the line up to the error. */
  readonly before: RegExp;
  /** Matches the text from the error onward. */
  readonly after?: RegExp;
  readonly hint: string;
};

export function findForeignSyntaxHint(before: string, after: string): string | undefined {
  return foreignSyntaxRules.find(
    (rule) => rule.before.test(before) && (rule.after?.test(after) ?? true),
  )?.hint;
}

const typeDeclarationHint =
  "A type is declared as `struct Name(field: Type)`, or `enum Name: One, Other(field: Type)`.";
const lambdaHint = "Write a function as `x -> value`, or `def name(x): value`.";

const foreignSyntaxRules: readonly ForeignSyntaxRule[] = [
  {
    before: /^[ \t]*$/,
    after: /^(?:\/\/|\/\*|--)/,
    hint: "A comment starts with `#` on its own line.",
  },
  {
    before: /(?:^|\s)(?:let|val|var|const)\s+$/,
    hint: "A binding has no keyword: write `name = value`.",
  },
  { before: /(?:^|[\s(,[])(?:fn|fun|func|function|lambda)\s+$/, hint: lambdaHint },
  { before: /\S\s*$/, after: /^\\ *\w+ *(?:->|=>|:|\.)/, hint: lambdaHint },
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
  { before: /^(?:class|interface|trait|record|data)[ \t]+$/, hint: typeDeclarationHint },
  { before: /^$/, after: /^case (?:class|object)\b/, hint: typeDeclarationHint },
  {
    before: /^struct[ \t]+\w+[ \t]*$/,
    after: /^\{/,
    hint: "Declare fields in parentheses: `struct Point(x: Int, y: Int)`.",
  },
  {
    before: /\b[A-Z]\w*\((?:[^()]*,)?[ \t]*[a-z]\w*:[ \t]*$/,
    after: /^[^A-Z]/,
    hint: "Named fields go in braces: `Point { x: 1, y: 2 }`.",
  },
  {
    before: /^[ \t]*def .*\)[ \t]*:[ \t]*$/,
    after: /^[A-Z][\w[\], ]*=/,
    hint: "The return type follows `->`: `def f(x: Int) -> Int: x`.",
  },
  {
    before: /(?::|->)[ \t]*[A-Z]\w*$/,
    after: /^</,
    hint: "Type arguments go in square brackets: `List[Int]`.",
  },
  {
    before: /(?::|->)[ \t]*[A-Z]\w*<[^>]*>[ \t]*$/,
    hint: "Type arguments go in square brackets: `List[Int]`.",
  },
  {
    before: /\S[ \t]+$/,
    after: /^is\b/,
    hint: "To test a value against a pattern, use `matches`: `value matches None`.",
  },
  {
    before: /\S[ \t]+$/,
    after: /^in [^:]*$/m,
    hint: "To test whether a list contains a literal, write `xs matches [*_, 1, *_]`.",
  },
];
