// Tells the fixed words of a path from its ids and tokens.

import querystring from "node:querystring";
import type { StatementAccess } from "../../sql/statement-access.ts";
import type { HttpRequest } from "../applications/http.ts";
import type { RequestEffect } from "./effects.ts";
import { replaceUrlTokens } from "./find-secrets.ts";
import { formatOperation } from "./operation.ts";
import type { TouchedRows } from "./touched-rows.ts";

export type Routes = {
  /** The method, the path with `:id` for each segment that may be data, and any operation. It identifies a race in saved results. */
  readonly route: string;
  /** The route as it is printed. It keeps the words that only resemble data. */
  readonly shownRoute: string;
};

/** A number, a date, a list of numbers, or a long word with a digit, such as a UUID or a token. */
const idPattern = /^\d[\d,-]*$|^(?=.*\d).{16,}$/;

/** A format or a verb at the end of a segment, as in `14.xml` and `14:cancel`. */
const suffixPattern = /(?<=.)[.:][a-z]\w*$/i;

/** A path with one segment after its prefix. That segment is printed if it is a word, because nothing else names the route. */
const soleSegmentPattern = /^\S+ (?:\/api|\/v\d+)*\/[^/]+\/?$/;

/** A part of a name such as `signInWithOAuth2` or `verify-2fa`. */
const wordPattern = /^(?:(?=.*[aeiouyAEIOU])(?:OA|[A-Za-z])[a-z]{1,14}\d?|2(?:fa|FA)|v\d)$/;

export function findRoutes(
  { label, before, path, body }: RequestEffect & HttpRequest & { readonly label: string },
  accesses: readonly StatementAccess[],
  { changes }: TouchedRows,
): Routes {
  const getUses = (value: string) => accesses.filter(({ values }) => values.has(value));
  const isStored = (value: string) =>
    [...before.rows.values()].some((rows) => rows.some((row) => row.includes(value)));
  // A nested route may not use the slug of the parent row. A plain word may be stored by coincidence.
  const isData = (value: string) =>
    getUses(value).length > 0 || (/[^a-z_]/.test(value) && isStored(value));
  // A word that the request only writes, such as the name of an action, identifies no row.
  const isOnlyWritten = (value: string) =>
    [...changes.values()].some(
      ({ old, current }) => hasValue(current, value) && !hasValue(old, value),
    ) &&
    getUses(value).every(({ references }) =>
      references.every(
        ({ action, conditions }) =>
          action !== "read" && !conditions.some(({ values }) => values.includes(value)),
      ),
    );
  const isName = (value: string) =>
    before.schema.definition.tables.some(
      ({ name, columns }) => name === value || columns.includes(value),
    );
  const isAction = (value: string) =>
    soleSegmentPattern.test(label) || isOnlyWritten(value) || isName(value);
  const isHidden = (value: string) => isData(value) && !(isWord(value) && isAction(value));
  const operation = formatOperation({ path, body });
  return {
    route: `${toRoute(label, isData)}${operation}`,
    shownRoute: `${toShownRoute(label, isHidden)}${operation}`,
  };
}

/** Returns whether a row has a value, as a column or as a string in JSON. */
function hasValue(row: readonly unknown[] | undefined, value: string): boolean {
  return row?.some((cell) => cell === value || String(cell).includes(`"${value}"`)) ?? false;
}

/** Replaces each segment of a path that looks like an id or a token, or for which `isData` holds. */
export function toRoute(label: string, isData = (_: string) => false): string {
  return replaceUrlTokens(label, () => ":id").replace(/(?<=\/)[^/]+/g, (segment) =>
    replaceId(segment, isData),
  );
}

function replaceId(segment: string, isData: (value: string) => boolean): string {
  const value = querystring.unescape(segment);
  // A title may follow the number, as in `14-first-post`.
  const number = /^\d+(?=-[\w-]*$)/.exec(value)?.[0];
  if (idPattern.test(segment) || isData(value) || (number && isData(number))) return ":id";
  const suffix = suffixPattern.exec(segment);
  return suffix ? `${replaceId(segment.slice(0, suffix.index), isData)}${suffix[0]}` : segment;
}

/** Returns whether a path fits a route. A request may be rejected before its statements show which segments are ids. */
export function fitsRoute(path: string, route: string): boolean {
  const [segments, pattern] = [path.split("/"), route.split("/")];
  const fits = (segment: string, expected = "") =>
    expected.startsWith(":id")
      ? segment.endsWith(expected.slice(":id".length))
      : segment === expected;
  return (
    segments.length === pattern.length &&
    segments.every((segment, index) => fits(segment, pattern[index]))
  );
}

/**
 * Returns the one of `routes` that replaces a route of version 0.5.0, which kept an id that was not a whole segment.
 * A saved route does not show whether the word in `alpha.xml` was data, so it matches `:id.xml` if nothing else does.
 */
export function upgradeRoute(saved: string, routes: readonly string[]): string {
  if (routes.includes(saved)) return saved;
  const route = toRoute(saved, (value) => /^\d+$/.test(value));
  if (routes.includes(route)) return route;
  const listIds = (each: string) => each.split("/").map((segment) => segment === ":id");
  const similar = routes.find(
    (other) => fitsRoute(route, other) && listIds(other).join() === listIds(route).join(),
  );
  return similar ?? saved;
}

/** Returns the plain words of a path that its route has replaced. They may be names of actions that are also stored keys. */
export function listReplacedWords(label: string, route: string): readonly string[] {
  const pattern = route.split("/");
  return label
    .split("/")
    .filter((segment, index) => pattern[index]?.startsWith(":id") && isWord(segment));
}

/** Works like `toRoute`, but keeps each word that is not data, and the provider in `/auth/google/callback`. */
export function toShownRoute(label: string, isData = (_: string) => false): string {
  const route = toRoute(label, isData).split("/");
  return label
    .split("/")
    .map((segment, index, all) => {
      const isProvider = /^o?auth2?$/i.test(all[index - 1] ?? "") && Boolean(all[index + 1]);
      const hasData = [segment, segment.replace(suffixPattern, "")].some(isData);
      return isWord(segment) && (isProvider || !hasData) ? segment : route[index];
    })
    .join("/");
}

function isWord(segment: string): boolean {
  const parts = segment.split(/[-_.]|(?<=[a-z])(?=[A-Z]|2fa|2FA)/);
  return (
    parts.every((part) => wordPattern.test(part)) &&
    /[a-z]{4}|^[a-z]+$|^log /i.test(parts.join(" "))
  );
}
