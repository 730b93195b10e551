import { readFileSync } from "node:fs";
import { expect, test } from "vitest";

const rows = readFileSync("docs/limits.md", "utf8")
  .split("\n")
  .map((line) => /^\| (.+) \| (\d+) \| `(\w+)` \| `(\S+)` \| (.+) \|$/.exec(line))
  .flatMap((match) => {
    const [, description = "", value = "", name = "", file = "", behavior = ""] = match ?? [];
    return match === null
      ? []
      : [{ what: description, value: Number(value), name, file, behavior }];
  });

/** Parses a number as the sources write it: `50_000`, `2 ** 20`, `512 * 1024`. */
function parseNumber(expression: string): number {
  const [first = "", operator, second = ""] = expression.replaceAll("_", "").split(" ");
  const [left, right] = [Number(first), Number(second)];
  if (operator === undefined) return left;
  return operator === "**" ? left ** right : left * right;
}

test("the table in docs/limits.md has at least 30 rows", () => {
  expect(rows.length).toBeGreaterThanOrEqual(30);
});

test.each(rows)(
  "the limit in docs/limits.md matches the source: $name in $file is $value",
  ({ value, name, file }) => {
    const text = readFileSync(file, "utf8");
    const expression = new RegExp(`\\bconst ${name}(?:: number)? = ([\\d_ *]+);`).exec(text)?.[1];
    expect(parseNumber(expression ?? "")).toBe(value);
  },
);
