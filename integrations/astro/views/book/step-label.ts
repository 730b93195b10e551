import type {
  SnapshotGroup,
  SnapshotJournal,
  SnapshotStep,
} from "@receipts/formats/ledger/snapshot.ts";
import type { LedgerText } from "./english.ts";
import { getMemberName } from "./ledger-text.ts";

/** Says what a step does, such as "Beans, edited" or "Ravi pays Ines". */
export function describeStep(
  step: SnapshotStep,
  group: SnapshotGroup,
  messages: LedgerText,
): string {
  const { changes, changed, settlingUp } = messages.steps;
  const [name] = step.command.split(" ");
  if (name === "settle-up") return settlingUp;
  const journals = getStepJournals(step, group);
  const added = journals.filter(({ reverses }) => reverses === null);
  const entries = (added.length > 0 ? added : journals).map((it) =>
    describeEntry(it, group, messages),
  );
  // Only `settle-up` records different entries in one step, which an `undo` can then reverse.
  const entry = new Set(entries).size === 1 ? String(entries[0]) : settlingUp;
  if (name === "edit") return changed(entry, changes.edited);
  if (name === "delete") return changed(entry, changes.deleted);
  if (name !== "undo") return entry;
  if (added.length === 0) return changed(entry, changes.undone);
  return changed(entry, added.length === journals.length ? changes.restored : changes.editUndone);
}

export function getStepJournals(
  step: SnapshotStep,
  group: SnapshotGroup,
): readonly SnapshotJournal[] {
  return group.journals.filter(({ sequence }) => step.journals.includes(sequence));
}

function describeEntry(
  { kind, title, postings }: SnapshotJournal,
  group: SnapshotGroup,
  messages: LedgerText,
): string {
  if (title !== null) return messages.translateTitle(title);
  const getName = (role: SnapshotJournal["postings"][number]["kind"]) =>
    getMemberName(group, postings.find((it) => it.kind === role)?.member ?? "");
  const { payment, writeOff } = messages.steps;
  if (kind.startsWith("SETTLEMENT"))
    return payment(getName("SETTLE_PAY"), getName("SETTLE_RECEIVE"));
  if (kind.startsWith("WRITE_OFF"))
    return writeOff(getName("WRITE_OFF_CREDITOR"), getName("WRITE_OFF_DEBTOR"));
  return messages.journals[kind];
}
