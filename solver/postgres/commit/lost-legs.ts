import { AdmissionError } from "../error.ts";
import type { QueryRequest, QuerySession } from "../session.ts";
import { toPattern } from "../table/user-code.ts";
import { legValuePattern, operationValuePattern } from "./admitted-table.ts";
import {
  type Explained,
  hasRowPerLeg,
  isGrouping,
  listNodes,
  type PlanNode,
  parsePlans,
} from "./repeated-updates.ts";

// Deciding operations one at a time does not separate the legs of one operation, and a statement may group legs by
// something other than the updated row. An `update` that could drop a leg runs under `explain analyze`, which reports
// how many rows its join has produced and how many it has updated.

/** Returns a request that runs the statement and fails if it drops a leg, or undefined if it cannot drop one. */
export async function prepareLegCheck(
  session: QuerySession,
  text: string,
  index: number,
): Promise<QueryRequest | undefined> {
  if (!/\bupdate\b/i.test(text)) return undefined;
  const [rows] = await session({ text: `explain (verbose, format json) ${text}`, values: ["[]"] });
  if (parsePlans(rows).flatMap(listUpdatesByLeg).length === 0) return undefined;
  return {
    text: `explain (analyze, verbose, timing off, format json) ${addReturning(text)}`,
    isUserCode: true,
    onRows: (result) => {
      if (!parsePlans(result).some(hasDroppedLeg)) return;
      throw new AdmissionError(
        "operation",
        `The statement at /writes/${index} matches one row with several legs, and PostgreSQL would apply only one, so nothing was written. Group "admitted" by the key of the updated row first, as in "from (select KEY, sum(delta) as change from admitted group by KEY) as a".`,
      );
    },
  };
}

function hasDroppedLeg(explained: Explained): boolean {
  return listUpdatesByLeg(explained).some((update) => {
    const matched = listInputs(update).reduce((sum, each) => sum + (each["Actual Rows"] ?? 0), 0);
    // A trigger is called for a row that it skips, but not for a row that the statement has already updated.
    const calls = (explained.Triggers ?? [])
      .filter(({ Relation }) => Relation === update["Relation Name"])
      .map(({ Calls }) => Calls);
    return matched > Math.max(1, update["Actual Rows"] ?? 0, ...calls);
  });
}

/** Lists the updates whose new values depend on the leg. For the others, such as `set paid = true`, any leg will do. */
function listUpdatesByLeg({ Plan }: Explained): readonly PlanNode[] {
  if (!legValuePattern.test(JSON.stringify(Plan))) return [];
  const nodes = listNodes(Plan);
  return nodes.filter((node) => node.Operation === "Update" && dependsOnLeg(node, nodes));
}

function dependsOnLeg(update: PlanNode, nodes: readonly PlanNode[]): boolean {
  const scans = listInputs(update).flatMap(listJoined);
  // Several groups can match one row, unless they are joined to that row alone, by their only key.
  const isDirect = scans.filter((each) => each["Relation Name"]).length <= 1;
  const isEquijoin = isDirect && scans.some(joinsByEqualColumns);
  const mergesLegs = (node: PlanNode) =>
    node["Group Key"] === undefined
      ? node["Node Type"] === "Aggregate"
      : isEquijoin && hasOnlyKeyAndTotals(node);
  const isByLeg = (node: PlanNode) => hasRowPerLeg(node, nodes, mergesLegs);
  if (!isByLeg(update)) return false;
  return listAssignedValues(update).some((value) => {
    const isRead = ({ Alias }: PlanNode) =>
      Alias !== undefined && new RegExp(`${toPattern(Alias)}"?\\.`).test(value);
    // In `total + products.price`, the leg may have chosen the product.
    const aliases = new Set([update, ...scans].filter(isRead).map(({ Alias }) => Alias));
    return aliases.size > 1 || scans.filter(isRead).some(isByLeg);
  });
}

/** Any other column, such as `min(project)`, could be the one that the update joins on. */
function hasOnlyKeyAndTotals({ "Group Key": keys = [], Output = [] }: PlanNode): boolean {
  const strip = (value: string) => value.replaceAll(/[()]/g, "");
  const isKey = (value: string) => keys.some((key) => strip(key) === strip(value));
  return (
    keys.length === 1 && Output.every((value) => isKey(value) || /\b(?:sum|count)\(/.test(value))
  );
}

const columnSource = String.raw`\(?[\w"]+\.[\w"]+(?:\)::[\w ]+)?`;
const equalColumnsPattern = new RegExp(String.raw`\(${columnSource} = ${columnSource}\)`);

function joinsByEqualColumns(node: PlanNode): boolean {
  return Object.entries(node).some(
    ([name, value]) =>
      /Cond|Filter/.test(name) && equalColumnsPattern.test(`${value}`) && !/ OR /.test(`${value}`),
  );
}

/** Lists the `set` expressions with their subqueries, and without the values that an operation's legs share. */
function listAssignedValues(update: PlanNode): readonly string[] {
  const rowIdentityPattern = /^\(?[^(]+\.(?:\*|ctid|tableoid)\)?$/;
  return listInputs(update).flatMap(({ Output = [], Plans = [] }) =>
    Output.filter((value) => !rowIdentityPattern.test(value)).map((value) => {
      const subqueries = Plans.filter((each) => value.includes(`${each["Subplan Name"]})`));
      const parts = subqueries.flatMap(listNodes).flatMap((each) => Object.values(each));
      return [value, ...parts].join(" ").replaceAll(operationValuePattern, "");
    }),
  );
}

function listJoined(node: PlanNode): readonly PlanNode[] {
  return isGrouping(node) ? [node] : [node, ...listInputs(node).flatMap(listJoined)];
}

function listInputs({ Plans = [] }: PlanNode): readonly PlanNode[] {
  return Plans.filter((each) => each["Subplan Name"] === undefined);
}

/** Matches comments, strings and quoted names, and then words, punctuation and the end of the text. */
const tokenPattern =
  /--.*|\/\*[\s\S]*?\*\/|e'(?:\\[\s\S]|''|[^'\\])*'|'[^']*'|"[^"]*"|(\$\w*\$)[\s\S]*?\1|[\p{L}\d_$]+|[();]|$/giu;

/** Gives each `update` a `returning` clause, without which a plan does not count the updated rows. */
function addReturning(sql: string): string {
  // The words so far within each open parenthesis.
  const levels: string[][] = [[]];
  return sql.replaceAll(tokenPattern, (token) => {
    if (token === "(") levels.push([]);
    else if (/^\w+$/.test(token)) levels.at(-1)?.push(token.toLowerCase());
    if (![")", ";", ""].includes(token)) return token;
    const words = levels.pop()?.join(" ") ?? "";
    const isUpdate = /(?<!\b(?:do|then) )\bupdate\b.* set\b/.test(words);
    return isUpdate && !/\breturning\b/.test(words) ? `\nreturning 1${token}` : token;
  });
}
