import type { QueryRows } from "../session.ts";
import { toPattern } from "../table/user-code.ts";

// Reads the output of `explain (verbose, format json)`.

export type PlanNode = {
  readonly "Node Type": string;
  readonly "Parent Relationship"?: string;
  readonly "Subplan Name"?: string;
  readonly "CTE Name"?: string;
  readonly "Function Name"?: string;
  readonly "Function Call"?: string;
  readonly "Sort Key"?: readonly string[];
  readonly Filter?: string;
  readonly "Join Type"?: string;
  readonly "Conflict Resolution"?: string;
  readonly Operation?: string;
  readonly Strategy?: string;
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

const rowIdentityPattern = /^\(?[^(]+\.(?:\*|ctid|tableoid)\)?$/;

export function parsePlans(rows: QueryRows | undefined): readonly Explained[] {
  // The driver has parsed the `json` column.
  return rows?.[0]?.[0] as unknown as readonly Explained[];
}

export function listNodes(node: PlanNode): readonly PlanNode[] {
  return [node, ...(node.Plans ?? []).flatMap(listNodes)];
}

export function isGrouping(node: PlanNode): boolean {
  return ["Aggregate", "Group", "Unique"].includes(node["Node Type"]);
}

/** Lists the children that supply a node's rows. One side of a semi-join or an anti-join only filters the other. */
export function listInputs({ Plans = [], "Join Type": join = "" }: PlanNode): readonly PlanNode[] {
  const filter = /Semi|Anti/.test(join) && (join.startsWith("Right") ? "Outer" : "Inner");
  return Plans.filter(
    (each) => each["Subplan Name"] === undefined && each["Parent Relationship"] !== filter,
  );
}

/** Lists the nodes below an update that supply its rows, down to any grouping. */
export function listJoined(node: PlanNode): readonly PlanNode[] {
  return listInputs(node).flatMap((each) => [each, ...(isGrouping(each) ? [] : listJoined(each))]);
}

/** Lists the `set` expressions of an update, each followed by the text of its subqueries' plans. */
export function listAssignedValues(update: PlanNode): readonly string[] {
  return listInputs(update).flatMap(({ Output = [], Plans = [] }) =>
    Output.filter((value) => !rowIdentityPattern.test(value)).map((value) => {
      const subqueries = Plans.filter((each) => value.includes(`${each["Subplan Name"]})`));
      const parts = subqueries.flatMap(listNodes).flatMap((each) => Object.values(each));
      return [value, ...parts].join(" ");
    }),
  );
}

/** Returns whether an expression reads a column of the node's relation or subquery. */
export function readsNode(value: string, { Alias }: PlanNode): boolean {
  return Alias !== undefined && new RegExp(`${toPattern(Alias)}"?\\.`).test(value);
}

/** Returns whether the node's rows come from legs, other than through a node that `mergesLegs`. */
export function hasRowPerLeg(
  node: PlanNode,
  nodes: readonly PlanNode[],
  mergesLegs = isGrouping,
): boolean {
  if (node["Function Name"] === "jsonb_array_elements") return true;
  if (mergesLegs(node)) return false;
  const inputs = [
    ...nodes.filter((each) => each["Subplan Name"] === `CTE ${node["CTE Name"]}`),
    ...listInputs(node),
  ];
  // A nested `with` query can reuse a name, which must not lead in a circle.
  const others = nodes.filter((each) => !inputs.includes(each));
  return inputs.some((input) => hasRowPerLeg(input, others, mergesLegs));
}

/** Lists the conditions by which a node joins or filters its rows. */
export function listConditions(node: PlanNode): readonly string[] {
  return Object.entries(node).flatMap(([name, value]) =>
    /Cond|Filter/.test(name) ? `${value}` : [],
  );
}
