/** Returns the label of a name that a result contains, such as a limit's name or an expense's title. */
export type Translate = (name: string) => string;

/** Returns a table's own entry for a name. A user's name may be one that every object has, such as `constructor`. */
export function lookUp(table: Readonly<Record<string, string>>, name: string): string {
  return (Object.hasOwn(table, name) ? table[name] : undefined) ?? name;
}
