import { type CatalogColumn, quoteIdentifier } from "./catalog.ts";

/**
 * The SQL for a table's key, which has one column or several. A statement names the table `a`, and takes its keys as
 * one array parameter in either case.
 */
export type KeySql = {
  /** The type of an array of keys. */
  readonly arrayType: string;
  /** The column names, as a list. */
  readonly names: string;
  /** The columns of `a`, as a list. Rows are locked in this order. */
  readonly columns: string;
  /** The key of the row `a`, as text. */
  readonly text: string;
  /** Returns the column values for an element of an array of keys, as a list. */
  readonly toValues: (key: string) => string;
  /** Returns the condition that `a` has this key, which is an element of an array of keys. */
  readonly equals: (key: string) => string;
  /** Returns the condition that `a` has one of the keys in a parameter such as `$1`. */
  readonly isAnyOf: (parameter: string) => string;
};

/** Returns the SQL for these key columns. Composite keys are encoded as in `declared/composite-key.ts`. */
export function createKeySql(keyColumns: readonly CatalogColumn[]): KeySql {
  const names = keyColumns.map(({ name }) => quoteIdentifier(name));
  const qualified = names.map((name) => `a.${name}`);
  const lists = { names: names.join(", "), columns: qualified.join(", ") };
  const { columns } = lists;
  const [first, second] = keyColumns;
  if (first !== undefined && second === undefined) {
    return {
      ...lists,
      arrayType: `${first.cast}[]`,
      text: `${columns}::text`,
      toValues: (key) => key,
      equals: (key) => `${columns} = ${key}`,
      isAnyOf: (parameter) => `${columns} = any(${parameter}::${first.cast}[])`,
    };
  }
  const toValues = (key: string): string =>
    keyColumns
      .map(({ cast }, index) => {
        const part = `split_part(${key}, '/', ${index + 1})`;
        return `replace(replace(${part}, '%2F', '/'), '%25', '%')::${cast}`;
      })
      .join(", ");
  // `replace` does not accept a nondeterministic collation.
  const parts = qualified.map(
    (column) => `replace(replace(${column}::text collate "C", '%', '%25'), '/', '%2F')`,
  );
  return {
    ...lists,
    arrayType: "text[]",
    text: `(${parts.join(" || '/' || ")})`,
    toValues,
    equals: (key) => `(${columns}) = (${toValues(key)})`,
    isAnyOf: (parameter) =>
      `(${columns}) in (select ${toValues("k.key")} from unnest(${parameter}::text[]) as k (key))`,
  };
}
