import { getText, type TreeNode } from "./tree.ts";

/** The length above which a cell wraps too often to share a phone's width with two others. */
const shortCellLengthMax = 24;

/**
 * Returns a rehype plugin that wraps each table in a container that scrolls horizontally. The container is focusable,
 * so that it can be scrolled with the keyboard. A table of sentences in three or more columns is also prepared for
 * phones, where the style sheet stacks the cells of each row.
 */
export function scrollableTables(): (tree: TreeNode) => void {
  return wrapTables;
}

function wrapTables(node: TreeNode): void {
  if (node.children === undefined) return;
  node.children = node.children.map((child) => {
    wrapTables(child);
    if (child.tagName !== "table") return child;
    labelStackedCells(child);
    return {
      type: "element",
      tagName: "div",
      properties: { className: ["scroll"], tabIndex: 0 },
      children: [child],
    };
  });
}

function labelStackedCells(table: TreeNode): void {
  const [head = [], ...rows] = listElements(table).flatMap(listElements).map(listElements);
  const hasSentences = rows.some((cells) =>
    cells.slice(1).some((cell) => getText(cell).length > shortCellLengthMax),
  );
  if (head.length < 3 || !hasSentences) return;
  table.properties = { ...table.properties, className: ["stacked"] };
  const labels = head.map(getText);
  for (const [column, cell] of rows.flatMap((cells) => [...cells.entries()])) {
    cell.properties = { ...cell.properties, dataColumn: labels[column] };
  }
}

function listElements({ children = [] }: TreeNode): readonly TreeNode[] {
  return children.filter(({ type }) => type === "element");
}
