import util, { format, inspect } from "node-inspect-extracted";

type Stream = { readonly write: (text: string) => unknown };
type Row = Readonly<Record<string, unknown>>;

// The library's declarations omit this function.
const { getStringWidth } = util as unknown as { getStringWidth: (text: string) => number };

/** Returns a `console` that formats values as Node does. */
export function createConsole({ stdout, stderr }: { stdout: Stream; stderr: Stream }) {
  const printTo =
    (stream: Stream) =>
    (...values: unknown[]): void => {
      stream.write(`${format(...values)}\n`);
    };
  const [log, error] = [printTo(stdout), printTo(stderr)];
  const table = (data: unknown, columns?: readonly string[]) =>
    log(isObject(data) ? drawTable(listCells(data, columns)) : data);
  return { log, info: log, debug: log, error, warn: error, table };
}

function isObject(value: unknown): value is Row {
  return typeof value === "object" && value !== null;
}

/** Returns the rows of a table, starting with its headings. */
function listCells(data: Row, columns: readonly string[] | undefined): string[][] {
  if (data instanceof Map || data instanceof Set)
    throw new Error("console.table of a Map or a Set is not available in a browser");
  const entries = Object.entries(data);
  const records = Object.values(data).filter(isObject);
  const keys = columns ?? Object.keys(Object.assign({}, ...records));
  const hasValues = records.length < entries.length;
  return [
    ["(index)", ...keys, ...(hasValues ? ["Values"] : [])],
    ...entries.map(([index, row]) => [
      index,
      ...keys.map((key) => (isObject(row) && Object.hasOwn(row, key) ? formatCell(row[key]) : "")),
      ...(hasValues ? [isObject(row) ? "" : formatCell(row)] : []),
    ]),
  ];
}

function formatCell(value: unknown): string {
  const isLarge = isObject(value) && !Array.isArray(value) && Object.keys(value).length > 2;
  return inspect(value, { depth: isLarge ? -1 : 0, maxArrayLength: 3, breakLength: Infinity });
}

function drawTable(rows: readonly (readonly string[])[]): string {
  const widths = (rows[0] ?? []).map((_, at) =>
    rows.reduce((width, row) => Math.max(width, getStringWidth(row[at] ?? "")), 0),
  );
  const drawRule = ([start, middle, end]: string) =>
    `${start}${widths.map((width) => "─".repeat(width + 2)).join(middle)}${end}`;
  const pad = (cell: string, at: number) =>
    cell + " ".repeat((widths[at] ?? 0) - getStringWidth(cell));
  const [head, ...body] = rows.map((row) => `│ ${row.map(pad).join(" │ ")} │`);
  return [drawRule("┌┬┐"), head, drawRule("├┼┤"), ...body, drawRule("└┴┘")].join("\n");
}
