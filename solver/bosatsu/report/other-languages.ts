/**
 * Returns a hint for a name or operator from another language. It is used only for unknown names, so a
 * program may still define them.
 */
export function insteadOf(name: string): string | undefined {
  return signs.get(name) ?? words.get(name);
}

/** Returns the type that is meant by a name of other languages, such as `boolean`, or a small `int`. */
export function typeMeantBy(name: string): string | undefined {
  return types.get(name.toLowerCase());
}

const types: ReadonlyMap<string, string> = new Map([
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
const sign = (written: string, instead: string, fn: string) =>
  `Write ${instead}. Or give the sign a meaning here: \`operator ${written} = ${fn}\`.`;

const compared = (written: string, pattern: string) =>
  sign(
    written,
    `\`cmp_Int(a, b) matches ${pattern}\`, or the same with \`cmp_String\` or \`cmp_Float64\``,
    `(a, b) -> cmp_Int(a, b) matches ${pattern}`,
  );

const rebound = (fn: string) => `Values are immutable. Bind the name again: \`x = x.${fn}(1)\`.`;

const signs: ReadonlyMap<string, string> = new Map([
  [
    "==",
    sign("==", "`eq_Int(a, b)`, `eq_String(a, b)` or the `eq_` function of another type", "eq_Int"),
  ],
  ["!=", "Negate a comparison: `not(eq_Int(a, b))`, or `eq_String` for texts."],
  ["<", compared("<", "LT")],
  [">", compared(">", "GT")],
  ["<=", compared("<=", "LT | EQ")],
  [">=", compared(">=", "GT | EQ")],
  [
    "+",
    sign(
      "+",
      `\`add(a, b)\`, for \`Float64\` \`addf(a, b)\`, and for texts \`"\${a}\${b}"\``,
      "add",
    ),
  ],
  ["-", sign("-", "`sub(a, b)`, for `Float64` `subf(a, b)`", "sub")],
  ["*", sign("*", "`mul(a, b)`, for `Float64` `mulf(a, b)`", "mul")],
  ["/", sign("/", "`div(a, b)`, which rounds down, for `Float64` `divf(a, b)`", "div")],
  ["%", sign("%", "`mod_Int(a, b)`", "mod_Int")],
  [
    "//",
    "Whole numbers are divided by `div(a, b)`. A comment begins with `#` and has a line of its own.",
  ],
  ["=>", "Write a function as `x -> value`."],
  ["+=", rebound("add")],
  ["-=", rebound("sub")],
  ["&&", "Write `and(a, b)`, which is an ordinary function."],
  ["||", "Write `or(a, b)`, which is an ordinary function."],
  [
    "++",
    `Join lists with \`concat(a, b)\` or \`[*a, *b]\`, and texts in a text: \`"\${a}\${b}"\`.`,
  ],
]);

const nothing = "There is no null: use an `Option`, with `None` and `Some(value)`.";
const printed =
  "A program prints through a `Prog`: `from Bosatsu/IO/Std import println`. To see a value, run `yichus eval`.";
const raised =
  "Nothing can be thrown. Give back an `Option` or an enum of your own; a `Prog` ends with `raise_error`.";
const measured = "`length_List(xs)` counts a list, `length_String(s)` the characters of a text.";

const mapped =
  "`xs.map_List(f)` or `[f(x) for x in xs]` maps a list; for an `Option`, use `match`.";
const folded = "`xs.foldl_List(0, add)` adds up a list, or makes another value of all its items.";
const longer = "`[*xs, x]` is a list with one item more.";
const spelled = `\`int_to_String(n)\` makes text of a number; inside of a text it is \`\${...}\`.`;
const chosen = "Compare the two: `a if cmp_Int(a, b) matches GT else b`.";
const opened = "`match` it with `Some(x)` and `None`, and say what to do without a value.";

const words: ReadonlyMap<string, string> = new Map([
  ["null", nothing],
  ["nil", nothing],
  ["none", nothing],
  ["undefined", nothing],
  ["print", printed],
  ["println", printed],
  ["throw", raised],
  ["raise", raised],
  ["len", measured],
  ["length", measured],
  ["size", measured],
  ["str", spelled],
  ["toString", spelled],
  ["to_string", spelled],
  ["show", spelled],
  ["map", mapped],
  ["filter", "`[x for x in xs if keeps(x)]` filters a list."],
  ["sum", folded],
  ["fold", folded],
  ["foldl", folded],
  ["reduce", folded],
  ["append", longer],
  ["push", longer],
  ["max", chosen],
  ["min", chosen],
  [
    "split",
    '`partition_String(s, ",")` splits a text at the first comma, and gives an `Option` of both parts.',
  ],
  ["join", "`concat_String(texts)` makes one text of a list."],
  ["unwrap", opened],
  ["getOrElse", opened],
  [
    "assert",
    'A test is a value: `Assertion(condition, "what it shows")`, which `yichus test` looks at.',
  ],
  ["pass", "A block is never empty: it ends with its value, such as `()`."],
  ["int", "`string_to_Int(s)` reads a number and gives an `Option[Int]`."],
  ["mod", "The remainder is `mod_Int(a, b)`."],
  ["times", "The product is `mul(a, b)`."],
]);
