// Chooses the routes to race on one row. Most tests create their own rows, so their recorded requests share none.

import { mayMatch } from "../../sql/conditions.ts";
import type { TableReference } from "../../sql/statement-access.ts";
import { createWeigher, type ScannedRequest, type WeighChange } from "./choose-races.ts";
import { readAccesses } from "./effects.ts";
import { type ColumnGroup, getColumnGroups, getRows } from "./id-columns.ts";
import type { RequestPair } from "./race-requests.ts";
import { listRequestIds } from "./request-ids.ts";
import type { RacedRequest } from "./scan-result.ts";
import type { RowChange } from "./touched-rows.ts";

/** Two routes of which one writes what the other reads or writes. */
export type TablePair = {
  /** The name of the table. */
  readonly table: string;
  /** The requests to try, until the second of a pair works on the rows of the first. */
  readonly attempts: readonly [RequestPair, ...RequestPair[]];
};

/** How many pairs of routes are raced on one table. A note names the others. */
export const tablePairsMax = 10;

/** How many are tried, including those whose requests do not work on one row. */
export const triedTablePairsMax = 30;

/** The requests of one kind, and how the first of them uses the tables. */
type Usage = {
  readonly first: ScannedRequest;
  readonly last: ScannedRequest;
  /** One change for each set of changed columns. */
  readonly changes: readonly RowChange[];
  /** The references that are not inserts, with the words of their statements. */
  readonly reads: readonly Read[];
  /** The columns of the ids in the request. */
  readonly idGroups: readonly ColumnGroup[];
};

type Read = TableReference & {
  readonly words: ReadonlySet<string>;
  /** False for the check that a new name is free, which concerns no row that another route changes. */
  readonly findsRows: boolean;
};

/** Returns the pairs, the most promising first. */
export function findTablePairs(requests: readonly ScannedRequest[]): readonly TablePair[] {
  const usages = listUsages(requests);
  const weigh = createWeigher(requests);
  const conflicts = usages.flatMap((one, index) =>
    usages.slice(index + 1).flatMap((other) => findConflict(one, other, weigh) ?? []),
  );
  const pairs = new Map<string, TablePair>();
  for (const { table, one, other } of conflicts.sort((one, other) => other.score - one.score)) {
    const key = toEffectPairKey([one.first, other.first]);
    const name = one.first.before.schema.definition.tables[table]?.name ?? "";
    if (!pairs.has(key)) pairs.set(key, { table: name, attempts: listAttempts(one, other) });
  }
  return [...pairs.values()];
}

/** Returns a key that is equal for pairs with the same routes, if each route writes the same tables in the same way. */
export function toEffectPairKey(pair: readonly RacedRequest[]): string {
  const toKey = ({ shownRoute, changes }: RacedRequest) => {
    const effects = [...changes.values()].map(({ table, old, current }) =>
      [table, !old, !current].join(),
    );
    return [shownRoute, ...[...new Set(effects)].sort()].join(" ");
  };
  return pair.map(toKey).sort().join("\n");
}

function listUsages(requests: readonly ScannedRequest[]): readonly Usage[] {
  const kinds = new Map<string, readonly [ScannedRequest, ScannedRequest]>();
  for (const request of requests)
    if (request.status < 400 && request.errors === undefined && request.lateWrite === undefined) {
      const key = `${request.shownRoute} ${request.kind}`;
      kinds.set(key, [kinds.get(key)?.[0] ?? request, request]);
    }
  return [...kinds.values()].map(([first, last]) => ({
    first,
    last: last.before.schema === first.before.schema ? last : first,
    changes: [
      ...new Map(
        [...first.changes.values()].map((each) => [`${!each.old} ${each.columnsKey}`, each]),
      ).values(),
    ],
    reads: readAccesses(first).flatMap(({ references, words }) =>
      references
        .filter(({ action }) => action !== "insert")
        .map((use) => ({ ...use, words, findsRows: findsRows(first, use) })),
    ),
    idGroups: listRequestIds(first).map(({ group }) => group),
  }));
}

function findsRows(request: ScannedRequest, use: TableReference): boolean {
  return (
    selectsByParent(request, use) ||
    getRows(request.before, use.table).some((row) => mayMatch(use.conditions, row))
  );
}

function selectsByParent(
  { before }: ScannedRequest,
  { table, conditions }: TableReference,
): boolean {
  const groups = getColumnGroups(before, table);
  return conditions.some(({ column }) => groups[column]?.columns[0]?.table !== table);
}

/** Returns the table with the highest score. A pair in which only one writes cannot leave wrong data, and comes last. */
function findConflict(one: Usage, other: Usage, weigh: WeighChange) {
  const [first, second] = [one.first, other.first];
  if (first.shownRoute === second.shownRoute || first.before.schema !== second.before.schema)
    return undefined;
  const rate = (writer: Usage, partner: Usage) =>
    writer.changes.flatMap((change) => {
      const { table } = change;
      const addresses = ({ idGroups }: Usage) =>
        idGroups.some(({ columns }) => columns[0]?.table === table);
      const isAddressed = addresses(partner);
      // A row that no request names may be one that nearly every route writes, such as the session.
      const weight = isAddressed && addresses(writer) ? 1 : weigh(change);
      const score = weight * rateConflict(change, partner);
      if (score === 0) return [];
      if (partner.first.hasWritten) return { table, score };
      // The body of a response is not compared, so a read can only fail between two of its statements.
      return isAddressed && partner.first.statements.length > 1 ? { table, score: -1 / score } : [];
    });
  const [best] = [...rate(one, other), ...rate(other, one)].sort((a, b) => b.score - a.score);
  return best && { ...best, one, other };
}

/** Returns 3 to 4 if both write a row, and more for the same columns; 2 if the partner reads the change; 1 if it may. */
function rateConflict(change: RowChange, partner: Usage): number {
  const { table, old, current } = change;
  const { before, indirectTables } = partner.first;
  const reads = partner.reads.filter((use) => use.table === table);
  const fallback = indirectTables.includes(table) ? 1 : 0;
  if (old === undefined) return Math.max(fallback, ...reads.map((use) => rateInsert(use, partner)));
  const columns = listChangedColumns(change);
  const overlaps = partner.changes
    .filter((own) => own.table === table && own.old !== undefined)
    .map(listChangedColumns)
    .map(
      (own) =>
        own.filter((column) => columns.includes(column)).length /
        (new Set([...own, ...columns]).size || 1),
    );
  if (overlaps.length > 0) return 3 + Math.max(...overlaps);
  const names = columns.map(
    (column) => before.schema.definition.tables[table]?.columns[column] ?? "",
  );
  const seesChange = ({ findsRows, words }: Read) =>
    findsRows && (current === undefined || ["*", ...names].some((name) => words.has(name)));
  return reads.some(seesChange) ? 2 : fallback;
}

/** A query sees a new row through its parent, or in the whole table. A lookup by the row's own key cannot precede it. */
function rateInsert(use: Read, { first, idGroups }: Usage): number {
  const groups = getColumnGroups(first.before, use.table);
  const isOwn = ({ columns }: ColumnGroup) => columns[0]?.table === use.table;
  const ownIds = idGroups.filter(isOwn);
  if (use.conditions.some(({ column }) => ownIds.some((id) => id === groups[column]))) return 0;
  if (selectsByParent(first, use)) return 2;
  const joinsParent = groups.some((group) => !isOwn(group) && idGroups.includes(group));
  return use.conditions.length === 0 && (joinsParent || !use.isFiltered) ? 1 : 0;
}

function listChangedColumns({ old = [], current = [] }: RowChange): readonly number[] {
  return [...old.keys()].filter((column) => old[column] !== current[column]);
}

/** Either state may lack a row that the other request needs, as an order without items does. A race starts from a write. */
function listAttempts(one: Usage, other: Usage): TablePair["attempts"] {
  const [writer, partner] = one.first.hasWritten ? [one, other] : [other, one];
  const others: readonly RequestPair[] = [
    [partner.first, writer.first],
    ...(writer.last === writer.first ? [] : [[writer.last, partner.last] as const]),
    ...(partner.last === partner.first ? [] : [[partner.last, writer.last] as const]),
  ];
  return [[writer.first, partner.first], ...others.filter(([first]) => first.hasWritten)];
}
