import { expect, test } from "vitest";
import { figureOrigins } from "./figure-origins.ts";
import type { TreeNode } from "./tree.ts";

/** Creates a `<Figure>` node, which quotes the value at the JSON pointer `at` in a run's output. */
const figure = (run: string, at: string): TreeNode => ({
  type: "mdxJsxTextElement",
  name: "Figure",
  attributes: Object.entries({ run, at }).map(([name, value]) => ({
    type: "mdxJsxAttribute",
    name,
    value,
  })),
});
const getNumber = (node: TreeNode) => node.attributes?.find(({ name }) => name === "number")?.value;

test("numbers the Figure elements in reading order, reuses a number for a repeated value, and appends an Origins element", () => {
  const figures = [figure("a/b", "/x"), figure("a/b", "/y"), figure("a/b", "/x")];
  const tree: TreeNode = { type: "root", children: [{ type: "paragraph", children: figures }] };
  figureOrigins()(tree);
  expect(figures.map(getNumber)).toEqual(["1", "2", "1"]);
  const last = tree.children?.at(-1);
  expect(last?.name).toBe("Origins");
  expect(JSON.parse(String(last?.attributes?.[0]?.value))).toEqual([
    { run: "a/b", at: "/x" },
    { run: "a/b", at: "/y" },
  ]);
});

test("appends no Origins element to a page without Figure elements", () => {
  const tree: TreeNode = { type: "root", children: [{ type: "paragraph", children: [] }] };
  figureOrigins()(tree);
  expect(tree.children).toHaveLength(1);
});
