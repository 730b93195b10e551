import { toReadKey } from "../../sql/literals.ts";
import { hasSafeMethod } from "../applications/http.ts";
import { getWrittenTables, readAccesses } from "./effects.ts";
import type { RecordedRequest } from "./record.ts";
import { findRoutes, fitsRoute, type Routes } from "./routes.ts";
import {
  getTouchedRows,
  type RowChange,
  selectsRow,
  type TouchedRows,
  touchesRowOf,
} from "./touched-rows.ts";

/** A recorded request, with what the choice of races needs to know about it. */
export type ScannedRequest = RecordedRequest &
  Routes &
  TouchedRows & {
    readonly hasWritten: boolean;
    /** Equal for requests with the same status and statements, and the same kind of effect. */
    readonly behavior: string;
    /** Equal for requests that repeat the same route and behavior. */
    readonly kind: string;
    /** Those of the written tables that its statements used. Another process may have written the others. */
    readonly ownTables: readonly string[];
  };

/** How many of the following requests can be raced as partners. */
export const lookaheadMax = 20;

/** How many kinds of later request each kind is raced against. */
export const partnersMax = 3;

/** How many partners, or possible causes of a rejection, are tried, including those from whose state a pair does not work. */
export const triedPartnersMax = 10;

const fieldNamePattern = /(?<=")[\w-]+(?="\s*:)|(?<=[?&])[^?&=]+(?==)|(?<=; name=")[^"]+/g;

export function describeRequest(request: RecordedRequest): ScannedRequest {
  const accesses = readAccesses(request);
  const references = accesses.flatMap((access) => access.references);
  const touched = getTouchedRows(request, references);
  const routes = findRoutes(request, accesses, touched);
  const written = getWrittenTables(request);
  const used = [...references.map(({ table }) => table), ...touched.indirectTables].map(
    (table) => request.before.schema.definition.tables[table]?.name,
  );
  const ownTables = written.filter((name) => used.includes(name));
  // A set, because a loop sends a statement once for each row.
  const shapes = [...new Set(request.statements.map(({ text }) => toReadKey(text)))].sort();
  const behavior = JSON.stringify([request.status, ownTables, shapes]);
  const kind = `${routes.route} ${behavior}`;
  const hasWritten = written.length > 0 || request.lateWrite !== undefined;
  return { ...request, ...routes, ...touched, hasWritten, behavior, kind, ownTables };
}

/** Returns the first request that wrote on each route. */
export function findFirstWrites(requests: readonly ScannedRequest[]): ReadonlySet<ScannedRequest> {
  const byRoute = new Map<string, ScannedRequest>();
  for (const request of requests)
    if (request.hasWritten && !byRoute.has(request.route)) byRoute.set(request.route, request);
  return new Set(byRoute.values());
}

/**
 * Returns the `earlier` writes because of which a request may have been rejected, the latest first. A check, such as that
 * of a quota, has a race only with the write that makes it fail.
 */
export function findRejectionCauses(
  request: ScannedRequest,
  earlier: readonly ScannedRequest[],
): readonly ScannedRequest[] {
  if (isAcceptedWrite(request) || request.statements.length === 0) return [];
  const writes = earlier.filter(
    (other) => isAcceptedWrite(other) && other.before.schema === request.before.schema,
  );
  // The check may be a constraint or a trigger, whose error leaves no trace of its rows.
  const routes = [...new Set(writes.map(({ route }) => route))].filter((route) =>
    fitsRoute(request.route, route),
  );
  if (hasSafeMethod(request) && routes.length === 0) return [];
  return writes
    .filter((other) => routes.includes(other.route) || touchesRowOf(request, other))
    .reverse();
}

/** A rejection may write an audit row, or have the status 200. */
export function isAcceptedWrite({ hasWritten, status, errors }: ScannedRequest): boolean {
  return hasWritten && status < 400 && errors === undefined;
}

/** Rates a change between 0 and 1. One that nearly every route makes, such as that of `last_seen`, is close to 0. */
export type WeighChange = (change: RowChange) => number;

export function createWeigher(requests: readonly ScannedRequest[]): WeighChange {
  const routesByColumns = new Map<string, Set<string>>();
  for (const { route, changes } of requests)
    for (const { columnsKey } of changes.values())
      routesByColumns.set(
        columnsKey,
        (routesByColumns.get(columnsKey) ?? new Set<string>()).add(route),
      );
  const routeCount = new Set([...routesByColumns.values()].flatMap((routes) => [...routes])).size;
  return ({ columnsKey }) => 1 - (routesByColumns.get(columnsKey)?.size ?? 0) / (routeCount + 1);
}

/** Returns the `following` requests that may read or write a row that `request` wrote, the most promising first. */
export function findPartners(
  request: ScannedRequest,
  following: readonly ScannedRequest[],
  weigh: WeighChange,
): readonly ScannedRequest[] {
  const partners = following.filter(
    (other) =>
      other.before.schema === request.before.schema &&
      (other.hasWritten ? other.lateWrite === undefined : other.status < 400) &&
      touchesRowOf(other, request) &&
      !isSameRequest(request, other),
  );
  return partners
    .map((partner) => ({ partner, score: scorePartner(request, partner, weigh) }))
    .sort((one, other) => other.score - one.score)
    .map(({ partner }) => partner);
}

/**
 * Rates a pair by its weightiest shared row. A row that both write counts twice as much as one that the partner selects,
 * and that twice as much as one in a table that it reaches indirectly. Only a partner that writes can leave wrong data.
 */
function scorePartner(
  request: ScannedRequest,
  partner: ScannedRequest,
  weigh: WeighChange,
): number {
  if (!partner.hasWritten) return -1;
  const getMax = (values: readonly number[]) =>
    values.reduce((max, value) => Math.max(max, value), 0);
  const ownWeight = getMax([...partner.changes.values()].map(weigh));
  const weighUse = (key: string, change: RowChange) => {
    const shared = partner.changes.get(key);
    return getMax([
      shared === undefined ? 0 : 2 * weigh(shared),
      selectsRow(partner.references, change) ? ownWeight : 0,
      partner.indirectTables.includes(change.table) ? ownWeight / 2 : 0,
    ]);
  };
  return getMax([...request.changes].map(([key, change]) => weigh(change) * weighUse(key, change)));
}

/**
 * Returns a function whose key is equal for pairs that need only one race. Two requests of one kind also differ by the
 * fields that they send: a handler that saves the whole row loses an update only if they change different ones.
 */
export function createPairKeys(
  requests: readonly ScannedRequest[],
): (one: ScannedRequest, other: ScannedRequest) => number {
  // A kind contains whole statements, so the keys are numbers instead.
  const ids = new Map<string, number>();
  const toId = (text: string) => ids.get(text) ?? ids.set(text, ids.size).size - 1;
  const kinds = new Map(requests.map((each) => [each, toId(each.kind)]));
  const variants = new Map(
    requests.map((each) => [each, toId(`${each.kind}\n${listFieldNames(each)}`)]),
  );
  return (one, other) => {
    const source = kinds.get(one) === kinds.get(other) ? variants : kinds;
    const first = source.get(one) ?? 0;
    const second = source.get(other) ?? 0;
    return Math.min(first, second) * ids.size + Math.max(first, second);
  };
}

/** Returns the names in a request's query, and in its body as JSON or a form. */
function listFieldNames({ path, body }: ScannedRequest): string {
  return [...new Set(`${path}&${body}`.match(fieldNamePattern))].sort().join();
}

export function isSameRequest(one: RecordedRequest, other: RecordedRequest): boolean {
  const toText = ({ method, path, headers, body }: RecordedRequest) =>
    JSON.stringify([method, path, headers, body.toString("latin1")]);
  return toText(one) === toText(other);
}
