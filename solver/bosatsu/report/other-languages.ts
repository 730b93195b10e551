/**
 * Returns a hint for a name or operator that comes from another programming language. It is consulted only for names
 * that are not in scope, so a program may still define them.
 */
export function getForeignNameHint(name: string): string | undefined {
  return operatorHints.get(name) ?? nameHints.get(name);
}

/** Returns the Bosatsu type for a type name from another language, such as `boolean` or lowercase `int`. */
export function getForeignTypeName(name: string): string | undefined {
  return foreignTypeNames.get(name.toLowerCase());
}

const foreignTypeNames: ReadonlyMap<string, string> = new Map([
  ["int", "Int"],
  ["integer", "Int"],
  ["string", "String"],
  ["str", "String"],
  ["bool", "Bool"],
  ["boolean", "Bool"],
  ["float", "Float64"],
  ["double", "Float64"],
  ["char", "Char"],
  ["void", "Unit"],
  ["list", "List"],
  ["map", "Dict"],
  ["dict", "Dict"],
  ["maybe", "Option"],
  ["option", "Option"],
  ["optional", "Option"],
]);

/** Builds the hint for an operator: what to write instead, and how to define it. */
const formatOperatorHint = (operator: string, replacement: string, fn: string) =>
  `Write ${replacement}. Or define the operator: \`operator ${operator} = ${fn}\`.`;

const formatComparisonHint = (operator: string, pattern: string) =>
  formatOperatorHint(
    operator,
    `\`cmp_Int(a, b) matches ${pattern}\`, or the same with \`cmp_String\` or \`cmp_Float64\``,
    `(a, b) -> cmp_Int(a, b) matches ${pattern}`,
  );

const formatRebindHint = (fn: string) =>
  `Values are immutable. Bind the name again: \`x = x.${fn}(1)\`.`;

const operatorHints: ReadonlyMap<string, string> = new Map([
  [
    "==",
    formatOperatorHint(
      "==",
      "`eq_Int(a, b)`, `eq_String(a, b)` or the `eq_` function of another type",
      "eq_Int",
    ),
  ],
  ["!=", "Negate a comparison: `not(eq_Int(a, b))`, or `not(eq_String(a, b))` for strings."],
  ["<", formatComparisonHint("<", "LT")],
  [">", formatComparisonHint(">", "GT")],
  ["<=", formatComparisonHint("<=", "LT | EQ")],
  [">=", formatComparisonHint(">=", "GT | EQ")],
  [
    "+",
    formatOperatorHint(
      "+",
      `\`add(a, b)\` (\`addf(a, b)\` for \`Float64\`, \`"\${a}\${b}"\` for strings)`,
      "add",
    ),
  ],
  ["-", formatOperatorHint("-", "`sub(a, b)` (`subf(a, b)` for `Float64`)", "sub")],
  ["*", formatOperatorHint("*", "`mul(a, b)` (`mulf(a, b)` for `Float64`)", "mul")],
  [
    "/",
    formatOperatorHint("/", "`div(a, b)`, which rounds down (`divf(a, b)` for `Float64`)", "div"),
  ],
  ["%", formatOperatorHint("%", "`mod_Int(a, b)`", "mod_Int")],
  ["//", "For integer division, use `div(a, b)`. A comment starts with `#` on its own line."],
  ["=>", "Write a function as `x -> value`."],
  ["+=", formatRebindHint("add")],
  ["-=", formatRebindHint("sub")],
  ["&&", "Write `and(a, b)`, which is an ordinary function."],
  ["||", "Write `or(a, b)`, which is an ordinary function."],
  [
    "++",
    `Concatenate lists with \`concat(a, b)\` or \`[*a, *b]\`, and strings with \`"\${a}\${b}"\`.`,
  ],
]);

const nullHint = "There is no null: use an `Option`, with `None` and `Some(value)`.";
const printHint =
  "A program prints through a `Prog`: `from Bosatsu/IO/Std import println`. To see a value, run `yichus eval`.";
const throwHint =
  "Bosatsu has no exceptions. Return an `Option` or your own enum. In a `Prog`, use `raise_error`.";
const lengthHint = "Use `length_List(xs)` for a list, or `length_String(s)` for a string.";

const mapHint =
  "`xs.map_List(f)` or `[f(x) for x in xs]` maps a list; for an `Option`, use `match`.";
const foldHint = "Use `foldl_List`. For example, `xs.foldl_List(0, add)` sums a list.";
const appendHint = "Append an item with `[*xs, x]`.";
const toStringHint = `Convert an integer with \`int_to_String(n)\`. Interpolate a string with \`\${...}\`.`;
const minMaxHint = "Compare the two: `a if cmp_Int(a, b) matches GT else b`.";
const unwrapHint = "Use `match` to handle `Some(x)` and `None`.";

const nameHints: ReadonlyMap<string, string> = new Map([
  ["null", nullHint],
  ["nil", nullHint],
  ["none", nullHint],
  ["undefined", nullHint],
  ["print", printHint],
  ["println", printHint],
  ["throw", throwHint],
  ["raise", throwHint],
  ["len", lengthHint],
  ["length", lengthHint],
  ["size", lengthHint],
  ["str", toStringHint],
  ["toString", toStringHint],
  ["to_string", toStringHint],
  ["show", toStringHint],
  ["map", mapHint],
  ["filter", "`[x for x in xs if keeps(x)]` filters a list."],
  ["sum", foldHint],
  ["fold", foldHint],
  ["foldl", foldHint],
  ["reduce", foldHint],
  ["append", appendHint],
  ["push", appendHint],
  ["max", minMaxHint],
  ["min", minMaxHint],
  [
    "split",
    '`partition_String(s, ",")` splits a string at the first comma and returns an `Option` of both parts.',
  ],
  ["join", "`concat_String(strings)` joins a list of strings."],
  ["unwrap", unwrapHint],
  ["getOrElse", unwrapHint],
  [
    "assert",
    'A test is a value, such as `Assertion(condition, "description")`. Run it with `yichus test`.',
  ],
  ["pass", "A block cannot be empty. End it with a value, such as `()`."],
  ["int", "`string_to_Int(s)` parses an integer and returns an `Option[Int]`."],
  ["mod", "The remainder is `mod_Int(a, b)`."],
  ["times", "The product is `mul(a, b)`."],
]);
