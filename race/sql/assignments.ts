import {
  flattenNodes,
  getClause,
  isIdentifier,
  isToken,
  readSqlTree,
  type SqlNode,
  splitNodes,
} from "./sql-tree.ts";

/** Returns whether a statement assigns a column without using its stored value, unlike `set n = n + 1`. */
export function replacesColumn(text: string, column: string): boolean {
  const isColumn = (node: SqlNode | undefined) => isIdentifier(node) && node.text === column;
  return listAssignments(readSqlTree(text)).some(([target, ...expression]) => {
    const tokens = flattenNodes(expression);
    const readsColumn = tokens.some(
      (token, index) => isColumn(token) && !isToken(tokens[index - 2], "excluded"),
    );
    return target !== undefined && flattenNodes([target]).some(isColumn) && !readsColumn;
  });
}

/** Lists the items of each `set` clause, also in a `with` query. */
function listAssignments(nodes: readonly SqlNode[]): readonly (readonly SqlNode[])[] {
  return splitNodes(nodes, ";").flatMap((query) => [
    ...splitNodes(getClause(query, "set", ["where", "returning"]), ","),
    ...query.flatMap((node) => (node.kind === "group" ? listAssignments(node.nodes) : [])),
  ]);
}
