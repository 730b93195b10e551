import { describe, expect, test } from "vitest";
import { parse } from "./parse.ts";

/** Returns the line, column and offending token of each problem. The case files cover the messages. */
function listSyntaxErrors(text: string): readonly string[] {
  return parse({ path: "test.bosatsu", text }).problems.map((problem) => {
    if (problem.code !== "ParseFailure") throw new Error(problem.code);
    const before = text.slice(0, problem.region.start).split("\n");
    return `${before.length}:${(before.at(-1)?.length ?? 0) + 1} ${problem.found}`;
  });
}

describe("syntax errors that involve white space or the end of the input", () => {
  const rows: readonly (readonly [title: string, text: string, ...problems: readonly string[]])[] =
    [
      ["accepts CR LF between items as white space", "package A\nx = [1,\r\n 2]\n"],
      ["reports a non-breaking space", "package A\nx =\u00A01\n", "2:4 the character U+00A0"],
      ["reports an empty file", "", "1:1 the end of the file"],
      ["reports a file of only white space", " \n\t\n", "3:1 the end of the file"],
      [
        "reports a `def` keyword at the end of its line",
        "package A\ndef\n",
        "2:4 the end of the line",
      ],
      [
        "reports a `struct` keyword at the end of the file",
        "package A\nstruct",
        "2:7 the end of the file",
      ],
      [
        "reports a `case` without a pattern",
        "package A\nx = match 1:\n  case\n",
        "3:7 the end of the line",
      ],
      [
        "reports a type annotation after unparenthesized alternatives",
        "package A\nx = (B | C: D) -> 1\n",
        "2:11 `:`",
      ],
      ["reports `package` without a name", "package\n", "1:8 the end of the line"],
      ["reports `export` without names", "package A\nexport\n", "2:7 the end of the line"],
      ["reports `import` without names", "package A\nfrom B import\n", "2:14 the end of the line"],
    ];
  for (const [title, text, ...expected] of rows) {
    test(title, () => {
      expect(listSyntaxErrors(text)).toEqual(expected);
    });
  }
});

describe("after a syntax error, parsing resumes at the next statement", () => {
  const rows: readonly (readonly [text: string, ...problems: readonly string[]])[] = [
    ["x = )\ny = ]\nz = 1", "2:5 `)`", "3:5 `]`"],
    ["def f(x):\n  x x\n  y y\n\ndef g(x):\n  x x\n", "3:5 `x`", "7:5 `x`"],
    // Recovery skips a lone closing bracket, an `else` and a comment, since none of them starts a statement.
    ["x = [\n  1 2\n]\nelse: 1\n# y\ny = )", "3:5 `2`", "7:5 `)`"],
    ["x = f(1\ny = )", "3:1 `y`", "3:5 `)`"],
    ["x = 'a\ny = 1\nz = )", "2:5 the end of the file", "4:5 `)`"],
  ];
  for (const [text, ...expected] of rows) {
    test(`reports each syntax error in ${JSON.stringify(text)}`, () => {
      expect(listSyntaxErrors(`package A\n${text}\n`)).toEqual(expected);
    });
  }
});

describe("an unmatched closing bracket", () => {
  // Each `•` is a place for the bracket.
  const pieces = `package A
def f(a)•:•
  # 1) a comment
  b• <- a.read(")")•.bind()•
  •
  if b.permits(a)•:
    (c, _)• = g(b, [a])•
    _• <- a.write(c) •
    •def h(d): d•
    pure(True)•
  •else:
    e = match a•:
      case [_, *r]•: r•
      case _: []•
•
    e•
`.split("•");

  test.each([")", "]", "}"])("%s is reported at its place, wherever it is", (bracket) => {
    expect(listSyntaxErrors(pieces.join(""))).toEqual([]);
    for (let count = 1; count < pieces.length; count += 1) {
      const before = pieces.slice(0, count).join("") + bracket;
      const lines = before.split("\n");
      expect
        .soft(listSyntaxErrors(before + pieces.slice(count).join("")))
        .toEqual([`${lines.length}:${lines.at(-1)?.length} \`${bracket}\``]);
    }
  });

  test.each([
    ["is found inside a bracket of another kind", "x = (\n  a = 1]\n  a\n)", "3:8 `]`"],
    ["does not hide an error on an earlier line", "def f(a)\n  a)", "2:9 the end of the line"],
  ])("%s", (_, text, expected) => {
    expect(listSyntaxErrors(`package A\n${text}\n`)).toEqual([expected]);
  });
});

describe("large inputs", () => {
  const count = 10_000;
  const joinItems = (separator: string, item: (index: number) => string): string =>
    Array.from({ length: count }, (_, index) => item(index)).join(separator);
  const longSources: Readonly<Record<string, string>> = {
    "items of a list": `x = [${joinItems(", ", (index) => `f(${index})`)}]`,
    "entries of a dict": `x = {${joinItems(", ", (index) => `"k${index}": ${index}`)}}`,
    "bindings of a block": `def f(a):\n${joinItems("\n", (index) => `  b${index} = a`)}\n  a`,
    "`<-` bindings of a block": `def f(a):\n${joinItems("\n", () => "  a <- a.f()")}\n  a`,
    "defs of a block": `def f(a):\n${joinItems("\n", (index) => `  def b${index}(c): c`)}\n  a`,
    "comments of a block": `def f(a):\n${joinItems("\n\n", () => "  # c")}\n  a`,
    statements: joinItems("\n", (index) => `x${index} = ${index}`),
    operands: `x = ${joinItems(" + ", String)}`,
    "operands that look like patterns": `x = ${joinItems(" | ", () => "a")}`,
    "methods of a chain": `x = a${joinItems("", () => ".f()")}`,
    "argument lists": `x = f${joinItems("", () => "(1)")}`,
    cases: `x = match a:\n${joinItems("\n", (index) => `  case ${index}: a`)}`,
    alternatives: `x = match a:\n  case ${joinItems(" | ", String)}: 1`,
    elifs: `x = if a: 1\n${joinItems("\n", () => "elif b: 2")}\nelse: 3`,
    arrows: `x: ${joinItems(" -> ", () => "A")} = 1`,
    "parts of a string": `x = "${joinItems("", () => "a$" + "{b}")}"`,
  };
  for (const [title, text] of Object.entries(longSources)) {
    test(`parses a source with ${count} ${title}`, () => {
      expect(listSyntaxErrors(`package A\n${text}\n`)).toEqual([]);
    });
  }

  const nestedSources: Readonly<Record<string, (depth: number) => string>> = {
    parentheses: (depth) => `x = ${"(".repeat(depth)}1${")".repeat(depth)}`,
    tuples: (depth) => `x = ${"(1, ".repeat(depth)}1${")".repeat(depth)}`,
    calls: (depth) => `x = ${"f(".repeat(depth)}1${")".repeat(depth)}`,
    lambdas: (depth) => `x = ${"y -> ".repeat(depth)}1`,
    patterns: (depth) => `${"(".repeat(depth)}x${")".repeat(depth)} = 1`,
    types: (depth) => `x: ${"A[".repeat(depth)}B${"]".repeat(depth)} = 1`,
    quantifiers: (depth) => `x: ${"forall a. ".repeat(depth)}a = 1`,
    kinds: (depth) => `struct A[a: ${"* -> ".repeat(depth)}*]`,
    ternaries: (depth) => `x = ${"(a if b else ".repeat(depth)}c${")".repeat(depth)}`,
  };
  for (const [title, createSource] of Object.entries(nestedSources)) {
    test(`${title} can be nested up to a limit`, () => {
      expect(listSyntaxErrors(`package A\n${createSource(100)}\n`)).toEqual([]);
      expect(listSyntaxErrors(`package A\n${createSource(count)}\n`)).toEqual([
        expect.stringMatching(/ one more$/),
      ]);
    });
  }
});
