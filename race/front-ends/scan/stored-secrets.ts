// Recognizes the passwords in a database, which a race can read although none of its requests contains them.

import type { Rows } from "../../common/row-diff.ts";
import { readFields } from "./request-fields.ts";
import type { SavedState } from "./saved-states.ts";

export type StoredTable = { readonly columns: readonly string[]; readonly rows: Rows<unknown> };

const secretNamePattern =
  /passw|passphrase|pwd|secret|(?:api|access|private|signing|encryption).?key|(?:recovery|backup).?code|(?:^|[\W_])(?:pin|pass|pw|otp|token)$/i;

/** A name that describes a secret, and whose value a diagnosis may need. */
const descriptionPattern = /(?:_(?:id|at|on|count|type|status|state)|[a-z](?:Id|At|Count|Type))$/;

/** A flag or a time, as in `must_change_password` and `password_changed`. */
const plainValuePattern = /^(?:true|false|\d{4}-\d\d-\d\d(?:[ T]\d\d:[\d:.Z+-]+)?)$/;

const secretsByState = new WeakMap<SavedState, readonly string[]>();

/** Returns the values whose column, JSON member, or key in a table of settings is named like a secret. */
export function findStoredSecrets(tables: readonly StoredTable[]): readonly string[] {
  const fields = tables.flatMap(({ columns, rows }) =>
    rows.flatMap((row) => {
      const key = row[columns.findIndex((column) => /(?:^|_)(?:key|name|k)$/.test(column))];
      return columns.flatMap((column, index) => {
        const value = row[index];
        if (typeof value !== "string") return [];
        const name = /(?:^|_)(?:value|val|v)$/.test(column) ? `${column} ${key}` : column;
        return [[name, value] as const, ...readFields(value)];
      });
    }),
  );
  const secrets = fields.flatMap(([name, value]) => {
    const urlPassword = /:\/\/[^\s/:@]*:([^\s/@]+)@/.exec(value)?.[1];
    const isSecret =
      secretNamePattern.test(name) &&
      !descriptionPattern.test(name) &&
      !plainValuePattern.test(value);
    return isSecret ? value : (urlPassword ?? []);
  });
  // The password "password" would hide that word in every message.
  return [...new Set(secrets)].filter((secret) => secret !== "password");
}

export function findStateSecrets(state: SavedState): readonly string[] {
  const tables = state.schema.definition.tables.map(({ name, columns }) => ({
    columns,
    rows: state.rows.get(name) ?? [],
  }));
  const secrets = secretsByState.get(state) ?? findStoredSecrets(tables);
  secretsByState.set(state, secrets);
  return secrets;
}
