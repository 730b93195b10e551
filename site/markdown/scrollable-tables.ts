import type { TreeNode } from "./tree.ts";

/** Returns a rehype plugin that wraps each table in a box that scrolls sideways, by keyboard too. */
export function scrollableTables(): (tree: TreeNode) => void {
  return wrapTables;
}

function wrapTables(node: TreeNode): void {
  if (node.children === undefined) return;
  node.children = node.children.map((child) => {
    wrapTables(child);
    if (child.tagName !== "table") return child;
    return {
      type: "element",
      tagName: "div",
      properties: { className: ["scroll"], tabIndex: 0 },
      children: [child],
    };
  });
}
