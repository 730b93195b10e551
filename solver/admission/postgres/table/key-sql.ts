import { type CatalogColumn, quoteIdentifier } from "./catalog.ts";
import { temporalTypes } from "./temporal-keys.ts";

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

/** Returns the SQL for these key columns. Composite keys are encoded as in `rules/composite-key.ts`. */
export function createKeySql(keyColumns: readonly CatalogColumn[]): KeySql {
  const names = keyColumns.map(({ name }) => quoteIdentifier(name));
  const qualified = names.map((name) => `a.${name}`);
  const lists = { names: names.join(", "), columns: qualified.join(", ") };
  const { columns } = lists;
  const [first, second] = keyColumns;
  if (
    first !== undefined &&
    second === undefined &&
    !first.isEnum &&
    !temporalTypes.has(first.type)
  ) {
    return {
      ...lists,
      arrayType: `${first.cast}[]`,
      text: `${columns}::text`,
      toValues: (key) => key,
      equals: (key) => `${columns} = ${key}`,
      isAnyOf: (parameter) => `${columns} = any(${parameter}::${first.cast}[])`,
    };
  }
  const isComposite = second !== undefined;
  const getPart = (key: string, index: number): string =>
    isComposite
      ? `replace(replace(split_part(${key}, '/', ${index + 1}), '%2F', '/'), '%25', '%')`
      : key;
  const toSought = (key: string): string =>
    keyColumns.map((column, index) => formatSoughtValue(column, getPart(key, index))).join(", ");
  const parts = keyColumns.map(({ type }, index) => {
    const column = qualified[index] ?? "";
    const text = temporalTypes.get(type)?.toText(column) ?? `${column}::text`;
    // `replace` does not accept a nondeterministic collation.
    return isComposite ? `replace(replace(${text} collate "C", '%', '%25'), '/', '%2F')` : text;
  });
  // A domain over an enum has no equality operator.
  const compared = keyColumns
    .map(({ isEnum, cast }, index) => `${qualified[index]}${isEnum ? `::${cast}` : ""}`)
    .join(", ");
  return {
    ...lists,
    arrayType: "text[]",
    text: `(${parts.join(" || '/' || ")})`,
    toValues: (key) =>
      keyColumns.map(({ cast }, index) => `${getPart(key, index)}::${cast}`).join(", "),
    equals: (key) => `(${compared}) = (${toSought(key)})`,
    isAnyOf: (parameter) =>
      `(${compared}) in (select ${toSought("k.key")} from unnest(${parameter}::text[]) as k (key))`,
  };
}

/** Converts text for a comparison with the column. An unknown label of an enum matches no row, where a cast would fail. */
function formatSoughtValue({ isEnum, cast }: CatalogColumn, text: string): string {
  const value = `${text}::${cast}`;
  return isEnum
    ? `case when ${text} = any((select enum_range(null::${cast}))::text[]) then ${value} end`
    : value;
}
