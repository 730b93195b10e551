import { expect, test } from "vitest";
import { compile } from "../compile.ts";
import { buildReference, formatReference } from "./reference.ts";

const text = `# A shop,
# and what it sells.
package Shop
export Item(), Price, Shelf, price_of, free

# Counted in cents.
type Price = List[Int]

# Something to sell.
struct Item(name: String, price: Price)

struct Shelf(items: List[Item])

enum Inside: Here, There

# Nothing is paid.
free: Price = []

# What one pays for it.
# Never less than nothing.
def price_of(item: Item, _: Int) -> Price:
  # not this
  match item: case Item(_, price): price
`;

test("a package's reference lists its exports with their comments and types", () => {
  const compilation = compile([{ path: "shop.bosatsu", text }], { lints: "warn" });
  const shop = compilation.packages.find(({ resolved }) => resolved.name === "Shop");
  if (shop === undefined) throw new Error(compilation.problems.map(({ code }) => code).join());
  expect(formatReference(buildReference(shop, text))).toBe(`# Shop

A shop,
and what it sells.

## Types

\`\`\`bosatsu
type Price = List[Int]
\`\`\`

Counted in cents.

\`\`\`bosatsu
struct Item(name: String, price: List[Int])
\`\`\`

Something to sell.

\`\`\`bosatsu
type Shelf
\`\`\`

## Values

\`\`\`bosatsu
free: Price
\`\`\`

Nothing is paid.

\`\`\`bosatsu
# price_of(item)
price_of: (Item, Int) -> Price
\`\`\`

What one pays for it.
Never less than nothing.
`);
});
