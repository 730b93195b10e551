import { isServerError, type ObserverClient } from "../session.ts";

/** A node in the output of `EXPLAIN (VERBOSE, FORMAT JSON)`. */
export type PlanNode = {
  readonly "Node Type": string;
  readonly "Parent Relationship"?: string;
  readonly "Relation Name"?: string;
  readonly Schema?: string;
  readonly Alias?: string;
  readonly Operation?: string;
  readonly "Conflict Resolution"?: string;
  readonly Filter?: string;
  readonly "Join Filter"?: string;
  readonly "Hash Cond"?: string;
  readonly "Sort Key"?: readonly string[];
  readonly "Group Key"?: readonly string[];
  readonly Output?: readonly string[];
  readonly Plans?: readonly PlanNode[];
};

export type PlannedQuery = { readonly text: string; readonly values: readonly unknown[] };

/**
 * With these settings, a plan has each table's conditions in one filter, and a Sort node for each ORDER BY. It need not
 * be the plan that ran, because every plan of a query has the same meaning.
 */
const planSettings = {
  enable_indexscan: "off",
  enable_indexonlyscan: "off",
  enable_bitmapscan: "off",
  enable_mergejoin: "off",
  lock_timeout: "1s",
};

/** Returns the plan of each query, or `undefined` for one that the server cannot plan. Nothing is executed. */
export async function explainQueries(
  observer: ObserverClient,
  queries: readonly PlannedQuery[],
): Promise<readonly (PlanNode | undefined)[]> {
  if (queries.length === 0) return [];
  const settings = Object.entries(planSettings);
  await observer.query(settings.map(([name, value]) => `set ${name} = '${value}'`).join(";"));
  const plans: (PlanNode | undefined)[] = [];
  for (const query of queries) plans.push(await explainQuery(observer, query));
  await observer.query(settings.map(([name]) => `reset ${name}`).join(";"));
  return plans;
}

async function explainQuery(
  observer: ObserverClient,
  { text, values }: PlannedQuery,
): Promise<PlanNode | undefined> {
  try {
    const { rows } = await observer.query<[readonly { readonly Plan: PlanNode }[]]>({
      text: `explain (verbose, costs off, format json) ${text}`,
      values: [...values],
      rowMode: "array",
    });
    // A rule may rewrite a statement into several, or into none.
    const [first, ...others] = rows[0]?.[0] ?? [];
    return others.length === 0 ? first?.Plan : undefined;
  } catch (error) {
    // The driver throws a TypeError for a parameter that it cannot serialize.
    if (isServerError(error) || error instanceof TypeError) return undefined;
    throw error;
  }
}

/** Returns a node and all nodes below it, including those of subqueries. */
export function listNodes(node: PlanNode): readonly PlanNode[] {
  return [node, ...(node.Plans ?? []).flatMap(listNodes)];
}

/** Returns the node from which a node takes its rows; for a join, the outer one. */
export function getInput({ Plans = [] }: PlanNode): PlanNode | undefined {
  return Plans.find((child) => child["Parent Relationship"] === "Outer");
}

/** Returns all the text in a node, apart from the nodes below it. */
export function getNodeText(node: PlanNode): string {
  const omitted = ["Plans", "Node Type", "Alias", "Relation Name", "Schema"];
  const collect = (value: unknown): readonly string[] =>
    typeof value === "object" ? Object.values(value ?? {}).flatMap(collect) : [String(value)];
  const fields = Object.entries(node).filter(([name]) => !omitted.includes(name));
  return fields.flatMap(([, value]) => collect(value)).join("\n");
}
