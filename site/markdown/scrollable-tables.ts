import type { TreeNode } from "./tree.ts";

/**
 * Returns a rehype plugin that wraps each table in a container that scrolls horizontally. The container is focusable,
 * so that it can be scrolled with the keyboard.
 */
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
