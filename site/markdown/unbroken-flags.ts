import { splitAtFlags } from "@receipts/formats/text/command-lines.ts";
import type { TreeNode } from "./tree.ts";

/**
 * Returns a rehype plugin that wraps each flag in a span, so that no line breaks after its hyphens. It covers the code
 * that wraps: inline code and shell blocks.
 */
export function unbrokenFlags(): (tree: TreeNode) => void {
  return (tree) => markFlags(tree, false);
}

function markFlags(node: TreeNode, isCode: boolean): void {
  if (node.children === undefined) return;
  if (node.tagName === "pre" && node.properties?.["dataLanguage"] !== "sh") return;
  const holdsCode = isCode || node.tagName === "code";
  node.children = node.children.flatMap((child) => {
    markFlags(child, holdsCode);
    if (!holdsCode || child.type !== "text") return [child];
    return splitAtFlags(child.value ?? "").map((value, index) => {
      const text = { type: "text", value };
      const properties = { className: ["flag"] };
      return index % 2 === 0
        ? text
        : { type: "element", tagName: "span", properties, children: [text] };
    });
  });
}
