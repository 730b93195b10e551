import { buttonRow, element, line } from "../widget/elements.ts";
import { checkbox, dateInput, field, select, setOptions, textInput } from "../widget/fields.ts";
import { createUuid, formatEventsFile } from "./events.ts";
import { createCurrencySelect } from "./expense-form.ts";
import { createFieldRow, createFormSection } from "./layout.ts";
import { messages } from "./messages.ts";
import { createActionArea, type LedgerState, type RecordResult } from "./state.ts";
import { recordWriteOff } from "./write-off.ts";

/** Creates the form that records a payment or forgives a debt. */
export function createTransferForm(page: LedgerState): HTMLElement {
  const [from, to, currency] = [select(), select(), createCurrencySelect(page)];
  const amount = textInput("decimal");
  const date = dateInput();
  const { result, createActionButton } = createActionArea(page);
  page.onView(() => {
    const members = page.group().members.map(({ member, name }) => ({ value: member, text: name }));
    setOptions(from, members);
    setOptions(to, members);
  });
  to.selectedIndex = to.length - 1;
  const read = () => ({ amount: amount.value, date: date.value, currency: currency.value });
  const show = ({ lines, isRecorded }: RecordResult) => {
    if (isRecorded) amount.value = "";
    return lines;
  };
  const pay = async () => {
    const event = { type: "settlement.recorded", settlement: createUuid() };
    const members = { from: from.value, to: to.value };
    const fields = await page.readForm({ kind: "transfer", ...read() });
    if (fields instanceof HTMLElement) return fields;
    return show(await page.record({ ...event, ...members, ...fields }));
  };
  const writeOff = async () =>
    show(await recordWriteOff(page, { debtor: from.value, creditor: to.value, ...read() }));
  return createFormSection(
    messages.transfer,
    createFieldRow(
      field(messages.from, from),
      field(messages.to, to),
      field(messages.amount, amount),
      field(messages.currency, currency),
      field(messages.date, date),
    ),
    buttonRow(
      createActionButton(messages.pay, pay),
      createActionButton(messages.writeOff, writeOff),
    ),
    result,
  );
}

/** Creates the form that adds a member. */
export function createMemberForm(page: LedgerState): HTMLElement {
  const { session } = page;
  const name = textInput();
  const { result, createActionButton } = createActionArea(page);
  const join = async () => {
    const { group, name: groupName, members } = page.group();
    const others = members.map((other) => ({ id: other.member, name: other.name }));
    const fields = await page.readForm({ kind: "member", name: name.value, members: others });
    if (fields instanceof HTMLElement) return fields;
    const member = { id: createUuid(), name: String(fields["name"]) };
    const events = formatEventsFile({ id: group, name: groupName, members: [member] }, []);
    const response = await session.perform({ tag: "record", events });
    if (!response.ok) throw new Error(response.error);
    name.value = "";
    await page.refresh();
    return [line(messages.joined(member.name))];
  };
  return createFormSection(
    messages.newMember,
    createFieldRow(field(messages.name, name)),
    buttonRow(createActionButton(messages.join, join)),
    result,
  );
}

/**
 * Creates a checkbox that makes the relay deliver outbox events automatically, and a button that delivers the pending
 * events once.
 */
export function createRelayForm(page: LedgerState): HTMLElement {
  const { autoRelay } = page;
  const { result, createActionButton } = createActionArea(page);
  const box = checkbox(autoRelay.value);
  const label = element("label", "check", box, " ", messages.autoRelay);
  box.addEventListener("change", () => {
    autoRelay.value = box.checked;
  });
  page.onReset(() => {
    box.checked = true;
    autoRelay.value = true;
  });
  const deliver = async () => {
    const { undelivered } = page.view().status;
    await page.relay();
    return [line(messages.deliveredCount(undelivered))];
  };
  return createFormSection(
    messages.relay,
    line(label),
    buttonRow(createActionButton(messages.deliver, deliver)),
    result,
  );
}
