import { formatLocation, type TreeFile, type TreeNode } from "./tree.ts";

/**
 * Returns a remark plugin that rejects a receipt between a heading and its first sentence. A receipt supports a claim,
 * so the claim must come first.
 */
export function checkReceiptPlacement(): (tree: TreeNode, file: TreeFile) => void {
  return (tree, file) => {
    let isAfterHeading = true;
    for (const node of tree.children ?? []) {
      if (isAfterHeading && node.name === "Receipt") {
        throw new Error(
          `${formatLocation(file, node)}: put the receipt after the sentence that it proves`,
        );
      }
      isAfterHeading = node.type === "heading";
    }
  };
}
