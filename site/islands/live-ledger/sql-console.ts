import { type Markup, element as markup } from "@receipts/markup/markup.ts";
import { cell, columnHead, row, table } from "@receipts/markup/table.ts";
import type { LedgerResponses } from "../../workers/live-ledger.messages.ts";
import { buttonRow, createStatusArea, element, line, setContent } from "../widget/elements.ts";
import { field, select } from "../widget/fields.ts";
import { createTask } from "../widget/task.ts";
import { createCollapsibleSection, createFieldRow, createScrollBox } from "./layout.ts";
import { messages } from "./messages.ts";
import { QUERY_TIMEOUT_MS } from "./session.ts";
import type { LedgerState } from "./state.ts";
import { renderStatementResult } from "./statement-result.ts";

/** The maximum number of result rows to display. */
const MAX_ROWS = 200;

/** The maximum number of characters to display of one value. */
const MAX_VALUE_LENGTH = 2000;

/** The SQLSTATE of a write in a read-only transaction. */
const readOnlyState = "25006";

const examples = [
  "select name, currency, amount_minor from balances join members using (group_id, member_id) order by 1, 2",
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
export function createConsoleSection(page: LedgerState): HTMLElement {
  const { session } = page;
  const sql = element("textarea", { rows: 3, spellcheck: "false" }, examples[0]);
  const example = select(examples.map((text) => ({ value: text, text })));
  example.addEventListener("change", () => {
    sql.value = example.value;
  });
  const result = createStatusArea();
  const rows = element("div", "");
  page.onReset(() => setContent(rows));
  const query = async () => {
    const call = { tag: "query", sql: sql.value } as const;
    const response = await session.send<"query">(call, { limitMilliseconds: QUERY_TIMEOUT_MS });
    if (!response.ok) {
      const advice = messages.writeElsewhere(messages.corruptions.balances, messages.corruptTitle);
      const isWrite = response.sqlstate === readOnlyState;
      return [renderStatementResult(response), isWrite ? line(advice) : undefined];
    }
    const visibleRows = response.rows.slice(0, MAX_ROWS);
    if (visibleRows.length === 0) return line(messages.noRows);
    setContent(rows, createScrollBox(messages.statement, "", renderRows(visibleRows)));
    return line(messages.rows(visibleRows.length, response.rows.length));
  };
  const { startButton, stopButton, run } = createTask(messages.runQuery, (signal) => {
    setContent(rows);
    signal.addEventListener("abort", session.interrupt);
    return page.runAction(result, query);
  });
  stopButton.textContent = messages.stop;
  sql.addEventListener("keydown", (event) => {
    if (event.key === "Enter" && (event.ctrlKey || event.metaKey)) {
      event.preventDefault();
      void run();
    }
  });

  return createCollapsibleSection(
    messages.console,
    line(messages.consoleIntro(QUERY_TIMEOUT_MS / 1000)),
    createFieldRow(field(messages.examples, example)),
    field(messages.statement, sql),
    buttonRow(startButton, stopButton),
    result,
    rows,
  );
}

type Rows = Extract<LedgerResponses["query"], { readonly ok: true }>["rows"];

function renderRows(records: Rows): Markup {
  const names = Object.keys(records[0] ?? {});
  const rows = records.map((record) =>
    row(names.map((name) => renderValueCell(record[name] ?? null))),
  );
  // The keys of columns with one name differ in their trailing zero characters.
  const head = names.map((name) => columnHead(name.replaceAll("\0", "")));
  return table({ class: "rows", head, rows });
}

function renderValueCell(value: string | null): Markup {
  if (value === null) return markup("td", { class: "soft" }, messages.nullValue);
  const { length } = value;
  return cell(
    length <= MAX_VALUE_LENGTH
      ? value
      : messages.truncated(value.slice(0, MAX_VALUE_LENGTH), length),
  );
}
