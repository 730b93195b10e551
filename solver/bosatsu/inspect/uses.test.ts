import { expect, test } from "vitest";
import { compile } from "../compile.ts";
import { getLineAndColumn } from "../tree/source.ts";
import { createImportEdit, findCompletions } from "./complete.ts";
import { findDefinitionAt, findUses } from "./uses.ts";

const shop = `package Shop
export Item(), price_of, free

# Something to sell.
struct Item(name: String, price: Int)

free = 0

def price_of(item: Item) -> Int:
  Item(_, price) = item
  price
`;
const till = `package Till
from Shop import Item, price_of as price, free

def total(items: List[Item]) -> Int:
  items.foldl_List(free, (sum, item) -> sum.add(price(item)))

export_me = total([Item { name: "tea", price: 3 }])
`;
const sources = [
  { path: "shop.bosatsu", text: shop },
  { path: "till.bosatsu", text: till },
];
const compilation = compile(sources, { lints: "warn" });

/** Lists the definition and uses of the name that follows the text `before`, as `file line:column name`. */
function listUses(path: string, before: string): readonly string[] {
  const text = compilation.texts.get(path) ?? "";
  const definition = findDefinitionAt(compilation, path, text.indexOf(before) + before.length);
  if (definition === undefined) return [];
  return findUses(compilation, definition).map((use) => {
    const { line, column } = getLineAndColumn(
      compilation.texts.get(use.path) ?? "",
      use.region.start,
    );
    return `${use.path.replace(".bosatsu", "")} ${line}:${column} ${use.text}`;
  });
}

test.each([
  [
    "finds the uses of a struct both as a type and as a constructor",
    "till.bosatsu",
    "List[",
    [
      "shop 2:8 Item",
      "shop 5:8 Item",
      "shop 9:20 Item",
      "shop 10:3 Item",
      "till 2:18 Item",
      "till 4:23 Item",
      "till 7:20 Item",
    ],
  ],
  [
    "finds the uses of a value that an import renames",
    "shop.bosatsu",
    "def ",
    ["shop 2:16 price_of", "shop 9:5 price_of", "till 2:24 price_of", "till 5:49 price"],
  ],
  ["finds the uses of a parameter", "till.bosatsu", "(free, (", ["till 5:27 sum", "till 5:41 sum"]],
  ["finds the uses of a field", "till.bosatsu", '"tea", ', ["shop 5:27 price", "till 7:40 price"]],
])("%s", (_, path, before, uses) => {
  expect(listUses(path, before)).toEqual(uses);
});

test("completions are sorted nearest first, and name the package to import from", () => {
  const text = `${till}\nlater = it\nmore = rend`;
  const completeAfter = (end: string) =>
    findCompletions(compilation, {
      path: "till.bosatsu",
      text,
      offset: text.indexOf(end) + end.length,
    });
  const nearestItems = completeAfter("later = it").items;
  expect(nearestItems.slice(0, 1)).toEqual([
    { name: "items", kind: "value", type: expect.stringContaining("Dict"), from: null },
  ]);
  expect(completeAfter("more = rend").items).toContainEqual({
    name: "render_Json",
    kind: "value",
    type: "Json -> String",
    from: "Bosatsu/Json",
  });
  expect(completeAfter("(sum, it").items[0]).toEqual({
    name: "items",
    kind: "local",
    type: "",
    from: null,
  });
});

test.each([
  ["package A\nx = 1\n", "package A\n\nfrom P/Q import y\nx = 1\n"],
  ["package A\nfrom P/Q import x\n", "package A\nfrom P/Q import x, y\n"],
  ["package A\nfrom P/Q import (\n  x,\n)\n", "package A\nfrom P/Q import (y, \n  x,\n)\n"],
  ["package A\nfrom B import x\n", "package A\nfrom P/Q import y\nfrom B import x\n"],
])("createImportEdit adds an import to %j", (before, after) => {
  const { offset: insertOffset, text } = createImportEdit(before, { name: "y", from: "P/Q" });
  expect(before.slice(0, insertOffset) + text + before.slice(insertOffset)).toBe(after);
});
