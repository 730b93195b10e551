import { formatLocation, type TreeFile, type TreeNode } from "./tree.ts";

/**
 * Returns a remark plugin that rejects a `<Receipt>` at the start of a page or directly after a heading. A receipt
 * shows the evidence for a claim, so the claim must come first.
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
