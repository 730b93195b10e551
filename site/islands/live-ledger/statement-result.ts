import type { LedgerResponses } from "../../workers/live-ledger.messages.ts";
import { element, verdictLine } from "../widget/elements.ts";
import { createQuotedMessage } from "./layout.ts";
import { messages } from "./messages.ts";

type StatementResult = LedgerResponses["statements"];

/** Creates a collapsed box with the SQL that ran. */
export function createSqlBox(sql: string): HTMLElement {
  const text = element("pre", { class: "sql", tabindex: 0 }, sql);
  return element("details", "receipts-fold", element("summary", "", "SQL"), text);
}

/** Reports whether the database accepted the statements, and quotes its error if not. */
export function renderStatementResult(result: StatementResult): readonly HTMLElement[] {
  if (result.ok) return [verdictLine("good", messages.done, messages.statementAccepted)];
  const { sqlstate, message, hint } = result;
  return [
    verdictLine("bad", messages.refused, messages.database),
    createQuotedMessage(`${sqlstate}: ${message}`),
    ...(hint === undefined ? [] : [createQuotedMessage(`${messages.hint} ${hint}`)]),
  ];
}
