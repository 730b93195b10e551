import { AdmissionError } from "../error.ts";
import {
  type Explained,
  hasRowPerLeg,
  isGrouping,
  listAssignedValues,
  listConditions,
  listInputs,
  listJoined,
  listNodes,
  type PlanNode,
  parsePlans,
  readsNode,
} from "../inspect/query-plan.ts";
import { QueryFailure, type QueryRows, type QuerySession, type SqlStatement } from "../session.ts";
import type { EncodedOperation } from "./admitted-operations.ts";
import { legValuePattern, operationValuePattern } from "./admitted-table.ts";
import { TransactionConflict } from "./retry.ts";

// Deciding operations one at a time does not separate the legs of one operation, and legs can reach an `update` through
// groups and other tables. Unless its plan shows that it matches each row once, an `update` runs under `explain analyze`,
// which reports how many rows its join has produced and how many it has updated.

class RepeatedMatchError extends AdmissionError {
  constructor(index: number) {
    super(
      "operation",
      `The statement at /writes/${index} matches one row with several legs, and PostgreSQL would apply only one, so nothing was written. Update each row once, and group "admitted" by its key first, as in "from (select KEY, sum(delta) as change from admitted group by KEY) as a".`,
    );
  }
}

/** Returns a statement that runs `text` and returns the rows for `checkMatches`, or undefined if it needs no check. */
export async function prepareLegCheck(
  session: QuerySession,
  text: string,
): Promise<SqlStatement | undefined> {
  if (!/\bupdate\b/i.test(text)) return undefined;
  const counted = addReturning(text);
  try {
    const [rows] = await session({
      text: `explain (verbose, format json) ${counted}`,
      values: ["[]"],
    });
    if (parsePlans(rows).flatMap(listDoubtfulUpdates).length === 0) return undefined;
  } catch (error) {
    // A view whose rewrite rule has no `returning` clause cannot count its rows.
    if (error instanceof QueryFailure && error.routine === "RewriteQuery") return undefined;
    throw error;
  }
  return {
    text: `explain (analyze, verbose, timing off, format json) ${counted}`,
    isUserCode: true,
  };
}

/** Throws if the statement has matched a row several times, unless one operation did so and nothing is lost. */
export function checkMatches(
  rows: QueryRows,
  index: number,
  operations: readonly EncodedOperation[],
): void {
  const legCount = operations.flatMap(({ legs }) => legs).length;
  for (const explained of parsePlans(rows)) {
    const repeated = listDoubtfulUpdates(explained).filter((each) =>
      exceedsMatches(each, explained, 1),
    );
    if (repeated.some((each) => operations.length > 1 || losesLeg(each, explained, legCount)))
      throw new RepeatedMatchError(index);
  }
}

/** Restarts the transaction if the writes of these operations have failed on a repeated match that may not recur. */
export function restartAfterRepeatedMatch(
  error: unknown,
  operations: readonly EncodedOperation[],
  needs: { serialCause: string | undefined; recheckedId: string | undefined },
): void {
  const isCardinalityViolation = error instanceof QueryFailure && error.sqlState === "21000";
  if (operations.length > 1 && (error instanceof RepeatedMatchError || isCardinalityViolation)) {
    needs.serialCause =
      'a write matched one row with several operations; group "admitted" by that row first';
    throw new TransactionConflict(needs.serialCause);
  }
  // A row that another writer deletes or changes during the update is counted like a repeated match.
  if (error instanceof RepeatedMatchError && needs.recheckedId !== operations[0]?.id) {
    needs.recheckedId = operations[0]?.id;
    throw new TransactionConflict("other writers keep changing the rows of a write");
  }
}

function listUpdates({ Plan }: Explained): readonly PlanNode[] {
  return listNodes(Plan).filter(({ Operation }) => Operation === "Update");
}

function listDoubtfulUpdates(explained: Explained): readonly PlanNode[] {
  return listUpdates(explained).filter(
    (update) => sharesTable(update, explained) || !matchesRowsOnce(update),
  );
}

/** A statement updates a row only once, even in two of its `with` queries. */
function sharesTable(update: PlanNode, explained: Explained): boolean {
  return listUpdates(explained).some(
    (other) => other !== update && other["Relation Name"] === update["Relation Name"],
  );
}

/** Returns whether an update joins its table to nothing, to one total, or to groups by their only key. */
function matchesRowsOnce(update: PlanNode): boolean {
  const joined = listJoined(update);
  const [grouping, secondGrouping] = joined.filter(isGrouping);
  const rowSources = joined.filter(
    (each) => listInputs(each).length === 0 || each["Node Type"] === "ProjectSet",
  );
  if (rowSources.length > 1 || secondGrouping !== undefined) return false;
  if (grouping === undefined || grouping.Strategy === "Plain") return true;
  return hasOnlyKeyAndTotals(grouping) && joined.some(joinsByEqualColumns);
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
  return listConditions(node).some((each) => equalColumnsPattern.test(each) && !/ OR /.test(each));
}

/** Returns whether an update had more than `perRow` matches for each row that it updated. */
function exceedsMatches(update: PlanNode, explained: Explained, perRow: number): boolean {
  const matched = listInputs(update).reduce((sum, each) => sum + (each["Actual Rows"] ?? 0), 0);
  // A single match is skipped only by a trigger, or if another writer has changed the row.
  if (matched === 1 && !sharesTable(update, explained)) return false;
  // A trigger is called for a row that it skips, but not for a row that the statement has already updated.
  const calls = (explained.Triggers ?? [])
    .filter(({ Relation }) => Relation === update["Relation Name"])
    .map(({ Calls }) => Calls);
  return matched > perRow * Math.max(update["Actual Rows"] ?? 0, ...calls);
}

/** Returns whether it matters which of one operation's matches is applied. For `set paid = true`, any will do. */
function losesLeg(update: PlanNode, explained: Explained, legCount: number): boolean {
  if (sharesTable(update, explained)) return true;
  const nodes = listNodes(explained.Plan);
  // A statement that joins the legs, but reads only what they share, repeats each match once per leg.
  const repeatsPerLeg =
    hasRowPerLeg(update, nodes) && !legValuePattern.test(JSON.stringify(explained.Plan));
  if (repeatsPerLeg && !exceedsMatches(update, explained, legCount)) return false;
  const joined = listJoined(update);
  const comesFromLegs = (node: PlanNode) => hasRowPerLeg(node, nodes, () => false);
  return listAssignedValues(update).some((value) => {
    const isRead = (node: PlanNode) => readsNode(value.replaceAll(operationValuePattern, ""), node);
    // In `total + products.price`, the leg may have chosen the product.
    const aliases = new Set([update, ...joined].filter(isRead).map(({ Alias }) => Alias));
    return aliases.size > 1 || joined.filter(isRead).some(comesFromLegs);
  });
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
