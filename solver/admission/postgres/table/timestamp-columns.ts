import { quoteIdentifier } from "./catalog.ts";
import type { BalanceTable } from "./table.ts";

const namePattern = /^(?:created|updated)_?at$/i;

/** Rails and Prisma store UTC in a timestamp without a time zone. */
const currentTimeByType: ReadonlyMap<string, string> = new Map([
  ["timestamptz", "now()"],
  ["timestamp", "now() at time zone 'UTC'"],
]);

/**
 * Returns the further items of an insert's column list and select list that set `created_at` and `updated_at`.
 * Frameworks set these columns in the application, so they are often required but have no default.
 */
export function formatTimestampColumns({ columns, keyColumns }: BalanceTable): {
  readonly names: string;
  readonly values: string;
} {
  const required = columns
    .filter(({ name, type }) => namePattern.test(name) && currentTimeByType.has(type))
    .filter((column) => column.isRequired && column.may.insert && !keyColumns.includes(column));
  return {
    names: required.map(({ name }) => `, ${quoteIdentifier(name)}`).join(""),
    values: required.map(({ type }) => `, ${currentTimeByType.get(type)}`).join(""),
  };
}
