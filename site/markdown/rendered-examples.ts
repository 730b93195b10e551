import { type TreeNode, walk } from "./tree.ts";

type Parser = { parse(text: string): TreeNode };

const exampleClass = "rendered-example";

/**
 * Returns a remark plugin that follows each code block marked `mdx example` with its rendering. Both come from the
 * same text, so they cannot differ.
 */
export function renderedExamples(this: Parser): (tree: TreeNode) => void {
  return (tree) => {
    walk(tree, (parent) => {
      if (parent.children === undefined) return undefined;
      parent.children = parent.children.flatMap((node) => {
        if (node.lang !== "mdx" || node.meta !== "example") return node;
        // The MDX grammar leaves these tags without colours.
        return [{ ...node, lang: "jsx" }, parseExample(this, node)];
      });
      return undefined;
    });
  };
}

export function isRenderedExample({ attributes = [] }: TreeNode): boolean {
  return attributes.some(({ name, value }) => name === "class" && value === exampleClass);
}

function parseExample(parser: Parser, code: TreeNode): TreeNode {
  // The blank lines make an error name the line of the page, not of the block.
  const padding = "\n".repeat(code.position?.start.line ?? 0);
  return {
    type: "mdxJsxFlowElement",
    name: "div",
    attributes: [{ type: "mdxJsxAttribute", name: "class", value: exampleClass }],
    children: parser.parse(`${padding}${code.value}`).children ?? [],
  };
}
