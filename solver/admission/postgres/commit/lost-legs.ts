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
import { addReturning, splitUpdate } from "../inspect/update-text.ts";
import { QueryFailure, type QueryRequest, type QueryRows, type QuerySession } from "../session.ts";
import { legValuePattern, operationValuePattern } from "./admitted-table.ts";

// Running the writes for each operation does not separate the legs of one operation, and legs can reach an `update` through
// groups and other tables. Unless its plan shows that it matches each row once, an `update` runs under `explain analyze`,
// which reports how many rows its join has produced and how many it has updated.

export class RepeatedMatchError extends AdmissionError {
  constructor(index: number) {
    super(
      "operation",
      `The statement at /writes/${index} matches one row with several legs, and PostgreSQL would apply only one, so nothing was written. Update each row once, and group "admitted" by its key first, as in "from (select KEY, sum(delta) as change from admitted group by KEY) as a".`,
    );
  }
}

/** Returns a statement with its definition of `admitted`. */
type Formatter = (parameter: string, legCount?: number) => string;

export type LegCheck = {
  /** The statement, with a `returning` clause on each update. */
  readonly counted: Formatter;
  /** Selects whether all matches of each row compute the same values. Undefined if a value may read the row itself. */
  readonly agreement: Formatter | undefined;
};

/** Returns undefined if the statement needs no check. */
export async function prepareLegCheck(
  session: QuerySession,
  sql: string,
  defineAdmitted: (sql: string) => Formatter,
): Promise<LegCheck | undefined> {
  if (!/\bupdate\b/i.test(sql)) return undefined;
  const counted = defineAdmitted(addReturning(sql));
  try {
    if ((await explain(session, counted)).flatMap(listDoubtfulUpdates).length === 0)
      return undefined;
  } catch (error) {
    // A view whose rewrite rule has no `returning` clause cannot count its rows.
    if (error instanceof QueryFailure && error.routine === "RewriteQuery") return undefined;
    throw error;
  }
  return { counted, agreement: await prepareAgreement(session, sql, defineAdmitted) };
}

async function prepareAgreement(
  session: QuerySession,
  sql: string,
  defineAdmitted: (sql: string) => Formatter,
): Promise<Formatter | undefined> {
  const clauses = splitUpdate(sql);
  if (clauses === undefined) return undefined;
  const { target, alias, values, sources, condition } = clauses;
  const row = `row(${values.join()})::text collate "C"`;
  const agreement = defineAdmitted(`select (not exists (
    select from ${target}, ${sources} where ${condition}
    group by ${alias}.tableoid, ${alias}.ctid having count(distinct ${row}) > 1))::text`);
  try {
    // Without the updated table, a value that reads its row does not parse.
    await explain(session, defineAdmitted(`select ${row} from ${sources}`));
    await explain(session, agreement);
    return agreement;
  } catch (error) {
    if (error instanceof QueryFailure && /^(?:42|0A)/.test(error.sqlState ?? "")) return undefined;
    throw error;
  }
}

async function explain(session: QuerySession, format: Formatter): Promise<readonly Explained[]> {
  const text = `explain (verbose, format json) ${format("$1")}`;
  return parsePlans((await session({ text, values: ["[]"] }))[0]);
}

type CheckedRun = {
  /** The statement's position in `writes`. */
  readonly index: number;
  readonly values: readonly string[];
  readonly legCount: number;
  readonly operationCount: number;
  /** Whether the rules ask for one run per batch, so that several operations may match a row if nothing is lost. */
  readonly isBatchIntended: boolean;
};

/** Returns the requests that run a statement, and fail if it has matched a row several times and lost something. */
export function bindLegCheck(
  { counted, agreement }: LegCheck,
  run: CheckedRun,
): readonly QueryRequest[] {
  const { index, values, legCount, operationCount, isBatchIntended } = run;
  const mayRepeat = operationCount === 1 || isBatchIntended;
  let doMatchesAgree = false;
  const check: QueryRequest = {
    text: `explain (analyze, verbose, timing off, format json) ${counted("$1", legCount)}`,
    values,
    isUserCode: true,
    onRows: (rows) => {
      for (const explained of doMatchesAgree ? [] : parsePlans(rows)) {
        const repeated = listDoubtfulUpdates(explained).filter((each) =>
          exceedsMatches(each, explained, 1),
        );
        if (repeated.some((each) => !mayRepeat || losesLeg(each, explained, run)))
          throw new RepeatedMatchError(index);
      }
    },
  };
  if (agreement === undefined || !mayRepeat) return [check];
  const onRows = ([row]: QueryRows): void => {
    doMatchesAgree = row?.[0] === "true";
  };
  // The savepoint undoes the effects of any function that the values call.
  return [
    { text: "savepoint yichus_matches" },
    { text: agreement("$1", legCount), values, isUserCode: true, onRows },
    { text: "rollback to yichus_matches; release yichus_matches" },
    check,
  ];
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

/** Returns whether it matters which of the matches is applied. For `set paid = true`, any will do. */
function losesLeg(
  update: PlanNode,
  explained: Explained,
  { legCount, operationCount }: CheckedRun,
): boolean {
  if (sharesTable(update, explained)) return true;
  const nodes = listNodes(explained.Plan);
  // A statement that joins the legs, but reads only what they share, repeats each match once per leg.
  const repeatsPerLeg =
    operationCount === 1 &&
    hasRowPerLeg(update, nodes) &&
    !legValuePattern.test(JSON.stringify(explained.Plan));
  if (repeatsPerLeg && !exceedsMatches(update, explained, legCount)) return false;
  const joined = listJoined(update);
  const comesFromLegs = (node: PlanNode) => hasRowPerLeg(node, nodes, () => false);
  return listAssignedValues(update).some((value) => {
    const varying = operationCount === 1 ? value.replaceAll(operationValuePattern, "") : value;
    const isRead = (node: PlanNode) => readsNode(varying, node);
    // In `total + products.price`, the leg may have chosen the product.
    const aliases = new Set([update, ...joined].filter(isRead).map(({ Alias }) => Alias));
    return aliases.size > 1 || joined.filter(isRead).some(comesFromLegs);
  });
}
