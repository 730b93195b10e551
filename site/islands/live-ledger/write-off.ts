import { getMemberName } from "@receipts/astro/views/book/ledger-text.ts";
import { createUuid } from "./events.ts";
import { createRejectionLine } from "./layout.ts";
import { messages } from "./messages.ts";
import type { LedgerState, RecordResult } from "./state.ts";

/** The members' ids, and the text of the form's other fields. */
type WriteOff = Readonly<Record<"debtor" | "creditor" | "amount" | "currency" | "date", string>>;

/** Records a write-off, unless it exceeds the debt, or pending events may have changed the debt. */
export async function recordWriteOff(
  page: LedgerState,
  { debtor, creditor, ...form }: WriteOff,
): Promise<RecordResult> {
  const reject = (line: HTMLElement) => ({ lines: [line], journals: [], isRecorded: false });
  if (page.view().status.undelivered > 0)
    return reject(createRejectionLine(messages.problems.pendingEvents(messages.deliver)));
  const group = page.group();
  const readParty = (member: string) => ({
    name: getMemberName(group, member),
    balance:
      group.balances.find((it) => it.member === member && it.currency === form.currency)?.minor ??
      0n,
  });
  const fields = await page.readForm({
    kind: "transfer",
    ...form,
    // Recording the event reports a member who is both.
    parties:
      debtor === creditor
        ? undefined
        : { debtor: readParty(debtor), creditor: readParty(creditor) },
  });
  if (fields instanceof HTMLElement) return reject(fields);
  const event = { type: "write_off.recorded", writeOff: createUuid(), debtor, creditor };
  return page.record({ ...event, ...fields });
}
