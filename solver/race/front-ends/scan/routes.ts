// Tells the fixed words of a path from its ids and tokens.

import querystring from "node:querystring";
import type { StatementAccess } from "../../sql/statement-access.ts";
import type { RequestEffect } from "./effects.ts";
import { replaceUrlTokens } from "./find-secrets.ts";
import type { TouchedRows } from "./touched-rows.ts";

export type Routes = {
  /** The method and the path, with `:id` for each segment that may be data. It identifies a race in saved results. */
  readonly route: string;
  /** The route as it is printed. It keeps the words that only resemble data. */
  readonly shownRoute: string;
};

/** A number, or a long word with a digit, such as a UUID or a token. */
const idPattern = /^\d+$|^(?=.*\d).{16,}$/;

/** A part of a name such as `signInWithOAuth2` or `verify-2fa`. */
const wordPattern = /^(?:(?=.*[aeiouyAEIOU])(?:OA|[A-Za-z])[a-z]{1,14}\d?|2(?:fa|FA)|v\d)$/;

export function findRoutes(
  { label, before }: RequestEffect & { readonly label: string },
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
      ({ old, current }) => current?.includes(value) && !old?.includes(value),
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
  return {
    route: toRoute(label, isData),
    shownRoute: toShownRoute(
      label,
      (value) => isData(value) && !(isWord(value) && (isOnlyWritten(value) || isName(value))),
    ),
  };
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
