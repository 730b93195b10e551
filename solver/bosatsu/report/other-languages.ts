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
  `Write ${instead}. Or define the operator: \`operator ${written} = ${fn}\`.`;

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
  ["!=", "Negate a comparison: `not(eq_Int(a, b))`, or `not(eq_String(a, b))` for strings."],
  ["<", compared("<", "LT")],
  [">", compared(">", "GT")],
  ["<=", compared("<=", "LT | EQ")],
  [">=", compared(">=", "GT | EQ")],
  [
    "+",
    sign(
      "+",
      `\`add(a, b)\` (\`addf(a, b)\` for \`Float64\`, \`"\${a}\${b}"\` for strings)`,
      "add",
    ),
  ],
  ["-", sign("-", "`sub(a, b)` (`subf(a, b)` for `Float64`)", "sub")],
  ["*", sign("*", "`mul(a, b)` (`mulf(a, b)` for `Float64`)", "mul")],
  ["/", sign("/", "`div(a, b)`, which rounds down (`divf(a, b)` for `Float64`)", "div")],
  ["%", sign("%", "`mod_Int(a, b)`", "mod_Int")],
  ["//", "For integer division, use `div(a, b)`. A comment starts with `#` on its own line."],
  ["=>", "Write a function as `x -> value`."],
  ["+=", rebound("add")],
  ["-=", rebound("sub")],
  ["&&", "Write `and(a, b)`, which is an ordinary function."],
  ["||", "Write `or(a, b)`, which is an ordinary function."],
  [
    "++",
    `Concatenate lists with \`concat(a, b)\` or \`[*a, *b]\`, and strings with \`"\${a}\${b}"\`.`,
  ],
]);

const nothing = "There is no null: use an `Option`, with `None` and `Some(value)`.";
const printed =
  "A program prints through a `Prog`: `from Bosatsu/IO/Std import println`. To see a value, run `yichus eval`.";
const raised =
  "Bosatsu has no exceptions. Return an `Option` or your own enum. In a `Prog`, use `raise_error`.";
const measured = "Use `length_List(xs)` for a list, or `length_String(s)` for a string.";

const mapped =
  "`xs.map_List(f)` or `[f(x) for x in xs]` maps a list; for an `Option`, use `match`.";
const folded = "Use `foldl_List`. For example, `xs.foldl_List(0, add)` sums a list.";
const longer = "Append an item with `[*xs, x]`.";
const spelled = `Convert an integer with \`int_to_String(n)\`. Interpolate a string with \`\${...}\`.`;
const chosen = "Compare the two: `a if cmp_Int(a, b) matches GT else b`.";
const opened = "Use `match` to handle `Some(x)` and `None`.";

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
    '`partition_String(s, ",")` splits a string at the first comma and returns an `Option` of both parts.',
  ],
  ["join", "`concat_String(strings)` joins a list of strings."],
  ["unwrap", opened],
  ["getOrElse", opened],
  [
    "assert",
    'A test is a value, such as `Assertion(condition, "description")`. Run it with `yichus test`.',
  ],
  ["pass", "A block cannot be empty. End it with a value, such as `()`."],
  ["int", "`string_to_Int(s)` parses an integer and returns an `Option[Int]`."],
  ["mod", "The remainder is `mod_Int(a, b)`."],
  ["times", "The product is `mul(a, b)`."],
]);
