import type { QueryRows, QuerySession, SqlStatement } from "../session.ts";

// If `update … from admitted` matches a row with several legs, PostgreSQL applies one of them and drops the others. An
// upsert or a `merge` fails instead. Either way, a statement that is right for one operation is wrong for a batch.

/** A node of `explain (format json)`. */
export type PlanNode = {
  readonly "Node Type": string;
  readonly "Parent Relationship"?: string;
  readonly "Subplan Name"?: string;
  readonly "CTE Name"?: string;
  readonly "Function Name"?: string;
  readonly "Join Type"?: string;
  readonly "Conflict Resolution"?: string;
  readonly Operation?: string;
  readonly "Relation Name"?: string;
  readonly "Group Key"?: readonly string[];
  readonly Alias?: string;
  readonly Output?: readonly string[];
  readonly "Actual Rows"?: number;
  readonly Plans?: readonly PlanNode[];
};

export type Explained = {
  readonly Plan: PlanNode;
  readonly Triggers?: readonly { readonly Relation: string; readonly Calls: number }[];
};

/** Returns whether one of the user's statements updates rows from legs of `admitted` that it has not grouped. */
export async function mayUpdateRowTwice(
  session: QuerySession,
  { text, values = [] }: SqlStatement,
): Promise<boolean> {
  if (!/\bupdate\b/i.test(text)) return false;
  const [rows] = await session({ text: `explain (format json) ${text}`, values });
  const nodes = parsePlans(rows).flatMap(({ Plan }) => listNodes(Plan));
  return nodes.some((node) => isUpdate(node) && hasRowPerLeg(node, nodes));
}

export function parsePlans(rows: QueryRows | undefined): readonly Explained[] {
  // The driver has parsed the `json` column.
  return rows?.[0]?.[0] as unknown as readonly Explained[];
}

export function listNodes(node: PlanNode): readonly PlanNode[] {
  return [node, ...(node.Plans ?? []).flatMap(listNodes)];
}

function isUpdate({ Operation, "Conflict Resolution": resolution }: PlanNode): boolean {
  return Operation === "Update" || Operation === "Merge" || resolution === "UPDATE";
}

export function isGrouping(node: PlanNode): boolean {
  return ["Aggregate", "Group", "Unique"].includes(node["Node Type"]);
}

/** Returns whether the node's rows come from legs, other than through a node that `mergesLegs`. */
export function hasRowPerLeg(
  node: PlanNode,
  nodes: readonly PlanNode[],
  mergesLegs = isGrouping,
): boolean {
  if (node["Function Name"] === "jsonb_array_elements") return true;
  if (mergesLegs(node)) return false;
  // One side of a semi-join or an anti-join only filters the other.
  const join = node["Join Type"] ?? "";
  const filter = /Semi|Anti/.test(join) && (join.startsWith("Right") ? "Outer" : "Inner");
  const inputs = [
    ...nodes.filter((each) => each["Subplan Name"] === `CTE ${node["CTE Name"]}`),
    ...(node.Plans ?? []).filter(
      (each) => each["Subplan Name"] === undefined && each["Parent Relationship"] !== filter,
    ),
  ];
  // A nested `with` query can reuse a name, which must not lead in a circle.
  const others = nodes.filter((each) => !inputs.includes(each));
  return inputs.some((input) => hasRowPerLeg(input, others, mergesLegs));
}
