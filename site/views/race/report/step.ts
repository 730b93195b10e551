import type { RaceAnswer, RaceValue } from "@receipts/formats/solver/race.ts";
import { type CommittedTable, committedTables } from "@receipts/formats/solver/race-walk.ts";
import { element, type Markup } from "../../../markup/markup.ts";
import { valueText } from "../log.ts";
import type { Moment } from "../shown-race.ts";

type Row = readonly RaceValue[];

export const varies = "(varies)";

/** Further rows of an answer or a table are only counted. */
const rowsMax = 12;
/** A statement with more characters is wrapped inside words, to keep its answer in sight. */
const longStatement = 500;

/** Renders the last turn in full: its statement, parameters and answers. */
export function stepOf({ shown: { names, words }, turns }: Moment): Markup {
  const turn = turns.at(-1);
  if (turn === undefined) return element("p", {}, words.nothingSent);
  const { who, statement, answers, waits } = turn;
  const { begin, text, parameters = [] } = statement;
  const numbers = parameters.map((_, at) => `$${at + 1}`);
  return [
    element("h3", {}, `Step ${turns.length}: ${names[who]}`),
    element(
      "pre",
      { class: text.length > longStatement && "long" },
      begin === undefined ? text : `${begin};\n${text}`,
    ),
    rowsOf(numbers, parameters.length === 0 ? [] : [parameters]),
    waits ? element("p", {}, words.waitsFor(names[who] ?? "")) : undefined,
    answers.map((it) =>
      answerOf(it.who === who ? "→" : `${names[it.who]} resumes →`, it.answer, words.refusals),
    ),
  ];
}

function answerOf(
  lead: string,
  answer: RaceAnswer,
  refusals: Readonly<Record<string, string>>,
): Markup {
  if ("refused" in answer) {
    const { refused, constraint } = answer;
    const details = [`ERROR ${refused}`, refusals[refused], constraint];
    return element("p", {}, `${lead} ${details.filter((it) => it !== undefined).join(", ")}`);
  }
  const { done, columns = [], rows = [] } = answer;
  return [element("p", {}, `${lead} ${done}`), rowsOf(columns, rows)];
}

/** Renders the committed contents of the tables that change in some order, with new values marked. */
export function tablesOf({ shown: { race }, turns }: Moment): Markup {
  const initial = committedTables(race, race.initial);
  const [first = []] = race.committed;
  const tables = (turns.at(-1)?.committed ?? initial).flatMap((table, at) =>
    race.committed.some((state) => state[at] !== first[at])
      ? [tableOf(table, initial[at]?.rows ?? [])]
      : [],
  );
  return [
    element("h3", {}, "Committed state"),
    tables.length === 0 ? element("p", {}, "No recorded step changes a table.") : tables,
  ];
}

function tableOf({ name, columns, rows }: CommittedTable, initial: readonly Row[]): Markup {
  const old = new Set(initial.map((row) => JSON.stringify(row)));
  const isOld = (row: Row) => old.has(JSON.stringify(row));
  const present = new Set(rows.map((row) => JSON.stringify(row)));
  const gone = initial.filter((row) => !present.has(JSON.stringify(row)));
  // A result has no keys. A row counts as an update of a removed row with the same first column.
  const isNew = (row: Row, at: number) => {
    const before = gone.find(([first]) => JSON.stringify(first) === JSON.stringify(row[0]));
    return !isOld(row) && JSON.stringify(before?.[at]) !== JSON.stringify(row[at]);
  };
  const sorted =
    rows.length > rowsMax ? [...rows.filter((it) => !isOld(it)), ...rows.filter(isOld)] : rows;
  return [
    element("p", {}, element("b", {}, name), `: ${rowCount(rows.length)}`),
    rowsOf(columns, sorted, isNew),
  ];
}

/** Renders rows as pairs of column and value, which wrap however wide the table is. */
function rowsOf(
  columns: readonly string[],
  rows: readonly Row[],
  isNew: (row: Row, at: number) => boolean = () => false,
): Markup {
  if (rows.length === 0) return undefined;
  const pairs = (row: Row) =>
    columns.map((column, at) => {
      const value = element(isNew(row, at) ? "mark" : "span", {}, valueText(row[at], varies));
      return [element("span", { class: "pair" }, element("i", {}, column), " ", value), " "];
    });
  const more = rows.length - rowsMax;
  return element(
    "ul",
    { class: "rows" },
    rows.slice(0, rowsMax).map((row) => element("li", {}, pairs(row))),
    more > 0 ? element("li", {}, `${rowCount(more)} not shown`) : undefined,
  );
}

function rowCount(count: number): string {
  return `${count} row${count === 1 ? "" : "s"}`;
}
