import { readResultTable, type TableSelection } from "./result-table.ts";
import { UnreadableResultError } from "./result-text.ts";

/** The powers of ten that a marker declares: `scale=-2` for its value, or `scale:final=-2` for a column. */
export type MarkerScales = {
  readonly scale?: number;
  readonly columnScales?: ReadonlyMap<string, number>;
};

/** Moves the decimal point of an integer to the left: 2550 at -2 is 25.50. Throws `UnreadableResultError`. */
export function scaleInteger(value: string, scale = 0): string {
  if (scale === 0 || value.trim() === "") return value;
  const [, sign, digits] = /^(-?)(0|[1-9]\d*)$/.exec(value.trim()) ?? [];
  if (digits === undefined)
    throw new UnreadableResultError(`"${value}" is not an integer. Remove the marker's scale`);
  const padded = digits.padStart(1 - scale, "0");
  return `${sign}${padded.slice(0, scale)}.${padded.slice(scale)}`;
}

/** Returns the cells of a marker's table, as `readResultTable` does, with its columns scaled. */
export function readScaledTable(
  name: string,
  bytes: Uint8Array,
  { scale, columnScales, ...selection }: TableSelection & MarkerScales,
): readonly (readonly string[])[] {
  const table = readResultTable(name, bytes, selection);
  if (scale === undefined && columnScales === undefined) return table;
  const [heading = [], ...rows] = table;
  const keys = selection.columns?.map(([key]) => key) ?? heading.map((key) => key.trim());
  if (scale !== undefined || [...(columnScales?.keys() ?? [])].some((key) => !keys.includes(key)))
    throw new UnreadableResultError(
      `a table's scale must name one of its columns, as in scale:${keys.at(-1)}=-2. Its columns: ${keys.join(", ")}`,
    );
  const scales = keys.map((key) => columnScales?.get(key));
  return [heading, ...rows.map((row) => row.map((cell, at) => scaleInteger(cell, scales[at])))];
}
