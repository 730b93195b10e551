// Tells which values of a request identify rows, from the statements that it sent.

import { mayMatch } from "../../sql/conditions.ts";
import type { ScannedRequest } from "./choose-races.ts";
import {
  type Cell,
  type ColumnGroup,
  getColumnGroups,
  getRows,
  listCells,
  listValues,
  namesTable,
} from "./id-columns.ts";
import { listRequestValues, type RequestValue } from "./request-values.ts";

export type RequestId = RequestValue & { readonly group: ColumnGroup };

/** Lists the values by which a request addresses rows that existed before it. */
export function listRequestIds(request: ScannedRequest): readonly RequestId[] {
  const { before } = request;
  const cells = [...listChangedKeys(request), ...listLookups(request)];
  const isNamed = (name: string, { columns }: ColumnGroup) =>
    columns.some(({ table, column }, index) => {
      const definition = before.schema.definition.tables[table];
      return definition?.columns[column] === name || (index === 0 && namesTable(name, definition));
    });
  const ids = listRequestValues(request).flatMap((each) => {
    const groups = [
      ...new Set(cells.flatMap(({ group, value }) => (value === each.value ? group : []))),
    ].filter((group) => identifiesRow(request, { group, value: each.value }));
    const named = groups.find((group) => isNamed(each.name, group));
    const group = named ?? groups[0];
    const isCertain =
      named !== undefined ||
      each.place === "segment" ||
      /ids?$|\D/i.test(each.value) ||
      /ids?$/i.test(each.name);
    return group === undefined ? [] : { ...each, group, isCertain };
  });
  // In `{"to": 1, "amount": 1}`, one number equals the id by chance.
  return ids.filter((id) => {
    const equal = ids.filter(({ value }) => value === id.value);
    return id.isCertain || (id === equal[0] && !equal.some(({ isCertain }) => isCertain));
  });
}

/** Lists the rows that a request changed or looked up by some value, as cells. */
export function listAddressedCells(request: ScannedRequest): readonly Cell[] {
  const { before, changes, references } = request;
  return [
    ...[...changes.values()].flatMap(({ table, old, current }) =>
      listCells(before, table, old ?? current ?? []),
    ),
    ...references.flatMap(({ table, conditions }) => {
      if (conditions.length === 0) return [];
      const row = getRows(before, table).find((each) => mayMatch(conditions, each));
      return listCells(before, table, row ?? []);
    }),
    ...listLookups(request),
  ];
}

/** Returns whether `user` names a row that `creator` inserted, so that it cannot work before `creator`. */
export function usesCreatedRow(user: ScannedRequest, creator: ScannedRequest): boolean {
  const has = (request: ScannedRequest, value: string) =>
    listRequestValues(request).some((each) => each.value === value);
  // A request such as `PUT /tags/new` may create the row itself, if the client chooses its key.
  const mayCreate = [...user.changes.values()].some(({ current }) => current !== undefined);
  return [...creator.changes.values()].some(
    ({ table, old, current }) =>
      old === undefined &&
      user.references.some(
        (use) =>
          use.table === table &&
          use.conditions.some(({ column, values: [value = "", ...others] }) => {
            if (others.length > 0 || value !== current?.[column]) return false;
            const group = getColumnGroups(creator.before, table)[column];
            const isNew = group !== undefined && !listValues(creator.before, group).includes(value);
            return isNew && has(user, value) && !(mayCreate && has(creator, value));
          }),
      ),
  );
}

/** The text of a statement does not show the rows of a function or a view. */
function listChangedKeys({ before, changes }: ScannedRequest): readonly Cell[] {
  return [...changes.values()]
    .flatMap(({ table, old, current }) => listCells(before, table, old ?? current ?? []))
    .filter(({ group }) => group.isKey);
}

function listLookups({ before, references }: ScannedRequest): readonly Cell[] {
  return references.flatMap(({ table, conditions }) =>
    conditions.flatMap(({ column, values }) => {
      const group = getColumnGroups(before, table)[column];
      return group === undefined ? [] : values.map((value) => ({ group, value }));
    }),
  );
}

/** A column that is no key, such as a slug, must have the value in exactly one row. */
function identifiesRow({ before }: ScannedRequest, { group, value }: Cell): boolean {
  const count = listValues(before, group).filter((each) => each === value).length;
  return count === 1 || (count > 1 && group.isKey);
}
