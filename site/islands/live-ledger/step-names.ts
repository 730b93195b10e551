import type { LiveLedgerMessages } from "../../i18n/en/live-ledger.ts";
import { dropLastStep, type LedgerAction } from "./actions.ts";
import { concealForgerySql, corruptionNames, corruptions } from "./corruptions.ts";

/** Names the step that an undo would remove, if there is one. */
export function nameLastStep(
  actions: readonly LedgerAction[],
  messages: LiveLedgerMessages,
): string | undefined {
  const action = actions[dropLastStep(actions).length];
  switch (action?.tag) {
    case undefined:
      return undefined;
    case "rebuild":
      return messages.rebuild;
    case "relay":
      return messages.deliver;
    case "statements":
      return nameStatements(action.sql, messages);
    case "record":
      return nameEvent(JSON.parse(action.events).events[0]?.type, messages);
  }
}

function nameStatements(sql: string, messages: LiveLedgerMessages): string {
  if (sql === concealForgerySql) return messages.forgery.recompute;
  const name = corruptionNames.find((it) => corruptions[it].sql === sql);
  // Three buttons with different labels run this one.
  if (name === "moved") return messages.forgeJournal;
  return name === undefined ? messages.corruptTitle : messages.corruptions[name];
}

/** A file without an event only adds a member. */
function nameEvent(type: string | undefined, messages: LiveLedgerMessages): string {
  const names: Readonly<Record<string, string>> = {
    "expense.created": messages.add,
    "expense.amended": messages.steps.amend.action,
    "expense.deleted": messages.steps.remove.action,
    "settlement.recorded": messages.pay,
    "settlement.reversed": messages.reversePayment,
    "write_off.recorded": messages.writeOff,
  };
  return type === undefined ? messages.join : (names[type] ?? type);
}
