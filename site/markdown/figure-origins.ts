import { type TreeNode, walk } from "./tree.ts";

const selectingProps = ["run", "product", "at", "row", "column", "kind"];

/**
 * Returns a remark plugin that numbers a page's `<Figure>` elements in reading order, and appends an `<Origins>`
 * element, which lists where their values come from. Figures that refer to the same value share a number.
 */
export function figureOrigins(): (tree: TreeNode) => void {
  return (tree) => {
    const figures: Readonly<Record<string, string>>[] = [];
    walk(tree, (node) => {
      if (node.name !== "Figure") return undefined;
      const props = getStringAttributes(node);
      // An expression such as `row={20}` has no value yet, so that figure links to its run's page instead.
      const isExpression = (name = "") => selectingProps.includes(name) && !(name in props);
      if (node.attributes?.some(({ name }) => isExpression(name))) return undefined;
      const identity = JSON.stringify(selectingProps.map((name) => props[name]));
      const existingIndex = figures.findIndex(({ key }) => key === identity);
      const number =
        existingIndex >= 0 ? existingIndex : figures.push({ ...props, key: identity }) - 1;
      node.attributes = [...(node.attributes ?? []), createAttribute("number", String(number + 1))];
      return undefined;
    });
    if (figures.length === 0) return;
    const origins = figures.map(({ key: _, ...props }) => props);
    tree.children?.push({
      type: "mdxJsxFlowElement",
      name: "Origins",
      attributes: [createAttribute("figures", JSON.stringify(origins))],
      children: [],
    });
  };
}

function getStringAttributes(node: TreeNode): Readonly<Record<string, string>> {
  const entries = (node.attributes ?? []).flatMap(({ name, value }) =>
    name !== undefined && typeof value === "string" ? [[name, value] as const] : [],
  );
  return Object.fromEntries(entries);
}

function createAttribute(name: string, value: string) {
  return { type: "mdxJsxAttribute", name, value };
}
