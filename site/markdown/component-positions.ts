import { formatLocation, type TreeFile, type TreeNode, walk } from "./tree.ts";

/**
 * Returns a remark plugin that passes each MDX component its file and line in the `where` prop, so that error messages
 * point to the author's source.
 */
export function componentPositions(): (tree: TreeNode, file: TreeFile) => void {
  return (tree, file) => {
    walk(tree, (node) => {
      if (!isComponent(node)) return undefined;
      node.attributes = [
        ...(node.attributes ?? []),
        { type: "mdxJsxAttribute", name: "where", value: formatLocation(file, node) },
      ];
      return undefined;
    });
  };
}

export function isComponent(node: TreeNode): boolean {
  const isElement = node.type === "mdxJsxFlowElement" || node.type === "mdxJsxTextElement";
  return isElement && /^[A-Z]/.test(node.name ?? "");
}
