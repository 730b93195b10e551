import querystring from "node:querystring";
import { diffRows, type Rows } from "../../common/row-diff.ts";
import { mayMatch } from "../../sql/conditions.ts";
import { toReadKey } from "../../sql/literals.ts";
import type { TableReference } from "../../sql/statement-access.ts";
import { getWrittenTables, readAccesses } from "./effects.ts";
import { replaceUrlTokens } from "./find-secrets.ts";
import type { RecordedRequest } from "./record.ts";

/** A recorded request, with what the choice of races needs to know about it. */
export type ScannedRequest = RecordedRequest & {
  readonly hasWritten: boolean;
  /** The method and the path, with `:id` for each segment that identifies a row. */
  readonly route: string;
  /** Equal for requests with the same status and statements, and the same kind of effect. */
  readonly behavior: string;
  /** Equal for requests that repeat the same route and behavior. */
  readonly kind: string;
  /** Those of the written tables that its statements name. Another process may have written the others. */
  readonly ownTables: readonly string[];
  /** The uses of tables in its statements. */
  readonly references: readonly TableReference[];
  readonly changedRows: readonly Rows[];
};

/** How many of the following requests can be raced as partners. */
export const lookaheadMax = 20;

/** How many kinds of later request each kind is raced against. */
export const partnersMax = 3;

/** How many partners, or possible causes of a rejection, are tried, including those from whose state a pair does not work. */
export const triedPartnersMax = 10;

/** A number, or a long word with a digit, such as a UUID or a token. */
const idPattern = /^\d+$|^(?=.*\d).{16,}$/;

const fieldNamePattern = /(?<=")[\w-]+(?="\s*:)|(?<=[?&])[^?&=]+(?==)|(?<=; name=")[^"]+/g;

export function describeRequest(request: RecordedRequest): ScannedRequest {
  const accesses = readAccesses(request);
  const references = accesses.flatMap((access) => access.references);
  const values = new Set(accesses.flatMap((access) => [...access.values]));
  // A nested route may not use the slug of the parent row. A plain word may be stored by coincidence.
  const isStored = (value: string) =>
    /[^a-z_]/.test(value) &&
    [...request.before.rows.values()].some((rows) => rows.some((row) => row.includes(value)));
  const route = toRoute(request.label, (value) => values.has(value) || isStored(value));
  const written = getWrittenTables(request);
  const named = references.map(({ table }) => request.before.schema.definition.tables[table]?.name);
  const ownTables = written.filter((name) => named.includes(name));
  // A set, because a loop sends a statement once for each row.
  const shapes = [...new Set(request.statements.map(({ text }) => toReadKey(text)))].sort();
  const behavior = JSON.stringify([request.status, ownTables, shapes]);
  const kind = `${route} ${behavior}`;
  const hasWritten = written.length > 0 || request.lateWrite !== undefined;
  const changedRows = getChangedRows(request);
  return { ...request, hasWritten, route, behavior, kind, ownTables, references, changedRows };
}

/** Replaces each segment of a path that looks like an id or a token, or for which `isData` holds. */
export function toRoute(label: string, isData = (_: string) => false): string {
  return replaceUrlTokens(label, () => ":id").replace(/(?<=\/)[^/]+/g, (segment) =>
    idPattern.test(segment) || isData(querystring.unescape(segment)) ? ":id" : segment,
  );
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
  // The check may be in a function or a view, so that no statement names its rows.
  const isOnRoute = (other: ScannedRequest) => fitsRoute(request.route, other.route);
  if (hasSafeMethod(request) && !writes.some(isOnRoute)) return [];
  return writes.filter((other) => isOnRoute(other) || touchesRowOf(request, other)).reverse();
}

/** A rejection may write an audit row, or have the status 200. */
export function isAcceptedWrite({ hasWritten, status }: ScannedRequest): boolean {
  return hasWritten && status < 400;
}

export function hasSafeMethod({ method }: ScannedRequest): boolean {
  return ["GET", "HEAD", "OPTIONS"].includes(method);
}

/** Returns whether a path fits a route. A request may be rejected before its statements show which segments are ids. */
export function fitsRoute(path: string, route: string): boolean {
  const [segments, pattern] = [path.split("/"), route.split("/")];
  return (
    segments.length === pattern.length &&
    pattern.every((segment, index) => [":id", segments[index]].includes(segment))
  );
}

/**
 * Returns the `following` requests that may read or write a row that `request` wrote. Those that write come first,
 * because only they can leave wrong data.
 */
export function findPartners(
  request: ScannedRequest,
  following: readonly ScannedRequest[],
): readonly ScannedRequest[] {
  const partners = following.filter(
    (other) =>
      other.before.schema === request.before.schema &&
      (other.hasWritten ? other.lateWrite === undefined : other.status < 400) &&
      touchesRowOf(other, request) &&
      !isSameRequest(request, other),
  );
  return partners.toSorted((one, other) => Number(other.hasWritten) - Number(one.hasWritten));
}

/**
 * Returns a key that is equal for pairs that need only one race. Two requests of one kind also differ by the fields that
 * they send: a handler that saves the whole row loses an update only if they change different ones.
 */
export function toPairKey(one: ScannedRequest, other: ScannedRequest): string {
  const fields = one.kind === other.kind ? [one, other].map(listFieldNames) : [];
  return JSON.stringify([[one.kind, other.kind].sort(), fields.sort()]);
}

/** Returns the names in a request's query, and in its body as JSON or a form. */
function listFieldNames({ path, body }: ScannedRequest): string {
  return [...new Set(`${path}&${body}`.match(fieldNamePattern))].sort().join();
}

/** Returns whether a request may read or write a row that `writer` wrote. */
function touchesRowOf(
  { references, changedRows }: ScannedRequest,
  writer: ScannedRequest,
): boolean {
  const writtenRows = writer.changedRows;
  return (
    references.some(
      ({ action, table, conditions }) =>
        action !== "insert" && writtenRows[table]?.some((row) => mayMatch(conditions, row)),
    ) ||
    // A trigger or a function may write a row that no statement names.
    changedRows.some((rows, table) => rows.some((row) => writtenRows[table]?.includes(row)))
  );
}

/** Returns, for each table, the old and the new versions of the rows that a request changed. */
function getChangedRows({ before, after }: RecordedRequest): readonly Rows[] {
  return before.schema.definition.tables.map(({ name }) => {
    const [old, current] = [before.rows.get(name), after.rows.get(name)];
    return old === current ? [] : Object.values(diffRows(old, current)).flat();
  });
}

export function isSameRequest(one: RecordedRequest, other: RecordedRequest): boolean {
  const toText = ({ method, path, headers, body }: RecordedRequest) =>
    JSON.stringify([method, path, headers, body.toString("latin1")]);
  return toText(one) === toText(other);
}
