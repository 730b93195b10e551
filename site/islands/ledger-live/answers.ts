import type { LedgerAnswers } from "../../workers/live-ledger.messages.ts";
import { element, verdictLine } from "../widget/elements.ts";
import { quoted } from "./layout.ts";
import { words } from "./words.ts";

type Answer = LedgerAnswers["statements"];

/** Creates a folded box with the SQL that ran. */
export function sqlBox(sql: string): HTMLElement {
  const text = element("pre", { class: "sql", tabindex: 0 }, sql);
  return element("details", "file", element("summary", "", "SQL"), text);
}

/** Reports whether the database accepted the statements, and quotes its error if not. */
export function answerLines(answer: Answer): readonly HTMLElement[] {
  if (answer.ok) return [verdictLine("good", words.done, words.wentThrough)];
  const { sqlstate, message, hint } = answer;
  return [
    verdictLine("bad", words.refused, words.database),
    quoted(`${sqlstate}: ${message}`),
    ...(hint === undefined ? [] : [quoted(`${words.hint} ${hint}`)]),
  ];
}
