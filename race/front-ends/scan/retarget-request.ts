// Rewrites a request so that it addresses the rows of another. The result is a guess, which the caller must try out.

import type { HeaderList } from "../applications/parse-call.ts";
import type { ScannedRequest } from "./choose-races.ts";
import { isCredentialHeader } from "./find-secrets.ts";
import { type Cell, type ColumnGroup, getRows, listCells, listValues } from "./id-columns.ts";
import { listAddressedCells, listRequestIds, type RequestId } from "./request-ids.ts";
import { listRequestValues, type RequestValue, replaceRequestValues } from "./request-values.ts";

/** The headers that describe a request's own body, response or action, and not its sender. */
const ownHeaderPattern = /^(?:content|transfer|accept|if)\b|idempoten|request-id|method-override/;

/** A field of a form or a query that belongs to the login. */
const loginFieldPattern = /^_?(?:(?:access|auth|authenticity|api)_?)?token$|[cx]srf|^api_?key$/i;

/**
 * Returns `request` with the ids of `target`: first with the login of `target`, and then with its own, which an
 * administrator's route may need. Returns nothing if the state before `target` has no row for one of the ids.
 */
export function retargetRequest(
  request: ScannedRequest,
  target: ScannedRequest,
): readonly ScannedRequest[] {
  const ids = mapIds(listRequestIds(request), target);
  if (ids === undefined) return [];
  const rewrite = (replacements: ReadonlyMap<RequestValue, string>, headers: HeaderList) => {
    const { path, body } = replaceRequestValues(request, replacements);
    return {
      ...request,
      path,
      body,
      label: `${request.method} ${path.replace(/\?.*/s, "")}`,
      headers: headers.map(
        ([name, value]) => [name, name === "content-length" ? `${body.length}` : value] as const,
      ),
    };
  };
  return [
    rewrite(new Map([...mapLoginFields(request, target), ...ids]), mergeHeaders(request, target)),
    rewrite(ids, request.headers),
  ];
}

/** Different ids stay different, as the two accounts of a transfer must. */
function mapIds(
  ids: readonly RequestId[],
  target: ScannedRequest,
): ReadonlyMap<RequestValue, string> | undefined {
  const mapped = new Map<RequestId, string>();
  for (const id of ids) {
    const siblings = [...mapped].filter(([{ group }]) => group === id.group);
    const value =
      siblings.find(([other]) => other.value === id.value)?.[1] ??
      listCandidates(id, target).find((each) => !siblings.some(([, taken]) => taken === each));
    if (value === undefined) return undefined;
    mapped.set(id, value);
  }
  return mapped;
}

/** Lists the values that can replace an id: the target's own, those of its rows and their parents and children, and any other. */
function listCandidates({ group, value }: Cell, target: ScannedRequest): readonly string[] {
  const known = [...listRequestIds(target), ...listAddressedCells(target)];
  const stored = new Set(listValues(target.before, group));
  return [
    ...known.flatMap((cell) => (cell.group === group ? cell.value : [])),
    ...listRelatedValues(group, known, target),
    value,
    ...[...stored].reverse(),
  ].filter((each) => stored.has(each));
}

/** Lists a group's values in the rows that share a key with one of the `known` cells, such as the items of an order. */
function listRelatedValues(
  { columns: [key] }: ColumnGroup,
  known: readonly Cell[],
  { before }: ScannedRequest,
): readonly string[] {
  if (key === undefined) return [];
  const keys = known.filter(({ group }) => group.isKey);
  const rank = ({ group, value }: Cell) =>
    keys.findIndex((cell) => cell.group === group && cell.value === value);
  return getRows(before, key.table)
    .flatMap((row) => {
      const ranks = listCells(before, key.table, row)
        .map(rank)
        .filter((each) => each >= 0);
      return ranks.length === 0 ? [] : { value: row[key.column] ?? "", rank: Math.min(...ranks) };
    })
    .sort((one, other) => one.rank - other.rank)
    .map(({ value }) => value);
}

function mapLoginFields(
  request: ScannedRequest,
  target: ScannedRequest,
): readonly (readonly [RequestValue, string])[] {
  const listFields = (each: ScannedRequest) =>
    listRequestValues(each).filter(
      ({ name, place }) => place !== "segment" && loginFieldPattern.test(name),
    );
  const fields = listFields(target);
  return listFields(request).flatMap((field) => {
    const value = fields.find(({ name }) => name === field.name)?.value;
    return value === undefined ? [] : [[field, value] as const];
  });
}

/** Any other header of the target may be a part of its login, such as `x-tenant`. */
function mergeHeaders(request: ScannedRequest, target: ScannedRequest): HeaderList {
  const login = target.headers.filter(([name]) => !ownHeaderPattern.test(name));
  const hasCredential = login.some(([name]) => isCredentialHeader(name));
  const kept = request.headers.filter(([name]) => !(hasCredential && isCredentialHeader(name)));
  return [...new Map([...kept, ...login])];
}
