import { isComponent } from "./component-positions.ts";
import { type TreeNode, walk } from "./tree.ts";

type Parser = { parse(text: string): TreeNode };

/**
 * Returns a remark plugin that follows each code block marked `mdx example` with its rendering. Both come from the
 * same text, so they cannot differ. An example gets the components of `@receipts/astro`, never this site's wrappers.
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

function parseExample(parser: Parser, code: TreeNode): TreeNode {
  // The blank lines make an error name the line of the page, not of the block.
  const padding = "\n".repeat(code.position?.start.line ?? 0);
  const { children = [] } = parser.parse(`${padding}${code.value}`);
  return {
    type: "mdxJsxFlowElement",
    name: "div",
    attributes: [{ type: "mdxJsxAttribute", name: "class", value: "rendered-example" }],
    children: children.map(qualifyComponents),
  };
}

/** Turns `<Source>` into `<Package.Source>`, which `components/mdx-components.ts` provides. */
function qualifyComponents(node: TreeNode): TreeNode {
  return {
    ...node,
    ...(isComponent(node) && { name: `Package.${node.name}` }),
    ...(node.children && { children: node.children.map(qualifyComponents) }),
  };
}
