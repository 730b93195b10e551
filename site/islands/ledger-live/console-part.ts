import { type Markup, element as markup } from "../../markup/markup.ts";
import { cell, columnHead, row, table } from "../../views/table.ts";
import type { LedgerAnswers } from "../../workers/live-ledger.messages.ts";
import { buttonRow, element, fill, line, statusArea } from "../widget/elements.ts";
import { field, select } from "../widget/fields.ts";
import { createTask } from "../widget/task.ts";
import { answerLines } from "./answers.ts";
import { fieldRow, foldedPart, scroller } from "./layout.ts";
import { QUERY_MAX_MS } from "./session.ts";
import type { LedgerState } from "./state.ts";
import { words } from "./words.ts";

/** How many rows of an answer are drawn. */
const ROWS_MAX = 200;

/** How much of one value is drawn. */
const VALUE_MAX = 2000;

const examples = [
  "select * from journals order by sequence",
  "select member_id, currency, sum(amount_minor) from postings group by 1, 2 order by 1, 2",
  "select event_type, inserted_xid, payload from outbox",
  "select tgname, tgrelid::regclass, tgenabled from pg_trigger where not tgisinternal order by 1",
  "reset role",
  "set session authorization postgres",
  "select 1; delete from balances",
  "with gone as (delete from balances returning *) select * from gone",
  "copy balances to '/tmp/balances'",
  "select pg_sleep(3600)",
] as const;

/** Creates the SQL console. A statement that runs too long is stopped by restarting the database. */
export function consolePart(page: LedgerState): HTMLElement {
  const { session } = page;
  const sql = element("textarea", { rows: 3, spellcheck: "false" }, examples[0]);
  const example = select(examples.map((text) => ({ value: text, text })));
  example.addEventListener("change", () => {
    sql.value = example.value;
  });
  const result = statusArea();
  const rows = element("div", "");
  const query = async () => {
    const call = { tag: "query", sql: sql.value } as const;
    const answer = await session.ask<"query">(call, { limitMilliseconds: QUERY_MAX_MS });
    if (!answer.ok) return answerLines(answer);
    const shown = answer.rows.slice(0, ROWS_MAX);
    if (shown.length === 0) return line(words.noRows);
    fill(rows, scroller(words.statement, "", rowTable(shown)));
    return line(words.rows(shown.length, answer.rows.length));
  };
  const { go, stop, run } = createTask(words.ask, (stopped) => {
    fill(rows);
    stopped.addEventListener("abort", session.interrupt);
    return page.act(result, query);
  });
  stop.textContent = words.stop;
  sql.addEventListener("keydown", (event) => {
    if (event.key === "Enter" && (event.ctrlKey || event.metaKey)) {
      event.preventDefault();
      void run();
    }
  });

  return foldedPart(
    words.console,
    line(words.consoleIntro(QUERY_MAX_MS / 1000)),
    fieldRow(field(words.examples, example)),
    field(words.statement, sql),
    buttonRow(go, stop),
    result,
    rows,
  );
}

type Rows = Extract<LedgerAnswers["query"], { readonly ok: true }>["rows"];

function rowTable(records: Rows): Markup {
  const names = Object.keys(records[0] ?? {});
  const rows = records.map((record) => row(names.map((name) => valueCell(record[name] ?? null))));
  return table({ class: "rows", head: names.map(columnHead), rows });
}

function valueCell(value: string | null): Markup {
  if (value === null) return markup("td", { class: "soft" }, words.empty);
  const { length } = value;
  return cell(length <= VALUE_MAX ? value : words.cut(value.slice(0, VALUE_MAX), length));
}
