import { readFileSync } from "node:fs";
import { expect, test } from "vitest";

/** The rows of all tables. A comment at the end of each row names the file and the constant, which readers do not see. */
const rows = readFileSync("docs/limits.md", "utf8")
  .split("\n")
  .filter((line) => line.startsWith("| ") && !line.startsWith("| Limit |"))
  .map((line) => {
    const match = /^\| .+ \| ([\d,]+) \| .+ <!-- (\S+) (\w+) --> \|$/.exec(line);
    if (match === null) throw new Error(`This row must end in "<!-- FILE CONSTANT --> |": ${line}`);
    const [, value = "", file = "", name = ""] = match;
    return { value: Number(value.replaceAll(",", "")), name, file };
  });

/** Parses a number as the sources write it: `50_000`, `2 ** 20`, `512 * 1024`. */
function parseNumber(expression: string): number {
  const [first = "", operator, second = ""] = expression.replaceAll("_", "").split(" ");
  const [left, right] = [Number(first), Number(second)];
  if (operator === undefined) return left;
  return operator === "**" ? left ** right : left * right;
}

test("docs/limits.md has at least 20 rows", () => {
  expect(rows.length).toBeGreaterThanOrEqual(20);
});

test.each(rows)(
  "the limit in docs/limits.md matches the source: $name in $file is $value",
  ({ value, name, file }) => {
    const text = readFileSync(file, "utf8");
    const expression = new RegExp(`\\bconst ${name}(?:: number)? = ([\\d_ *]+);`).exec(text)?.[1];
    expect(parseNumber(expression ?? "")).toBe(value);
  },
);
