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

/** A number, or a long word with a digit, such as a UUID or a token. */
const idPattern = /^\d+$|^(?=.*\d).{16,}$/;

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
  const isHidden = (value: string) =>
    isData(value) && !(isWord(value) && (isOnlyWritten(value) || isName(value)));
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
    idPattern.test(segment) || isData(querystring.unescape(segment)) ? ":id" : segment,
  );
}

/** Works like `toRoute`, but keeps each word that is not data, and the provider in `/auth/google/callback`. */
export function toShownRoute(label: string, isData = (_: string) => false): string {
  const route = toRoute(label, isData).split("/");
  return label
    .split("/")
    .map((segment, index, all) => {
      const isProvider = /^o?auth2?$/i.test(all[index - 1] ?? "") && Boolean(all[index + 1]);
      return isWord(segment) && (isProvider || !isData(segment)) ? segment : route[index];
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
