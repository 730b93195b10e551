import { buttonRow, element, line } from "../widget/elements.ts";
import { checkbox, dateInput, field, select, setOptions, textInput } from "../widget/fields.ts";
import { createUuid, formatEventsFile, toMinorText } from "./events.ts";
import { createCurrencySelect, getExponent } from "./expense-form.ts";
import { findMemberProblem, findTransferProblem } from "./form-problems.ts";
import { createFieldRow, createFormSection, createRejectionLine } from "./layout.ts";
import { messages } from "./messages.ts";
import { createActionArea, type LedgerState } from "./state.ts";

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
  const createSubmitHandler = (createEvent: () => object) => async () => {
    const exponent = Number(getExponent(page, currency.value));
    const draft = { amount: amount.value, date: date.value, currency: currency.value, exponent };
    const problem = findTransferProblem(draft, messages);
    if (problem !== undefined) return createRejectionLine(problem);
    const money = { currency: draft.currency, minor: toMinorText(draft.amount, exponent) };
    return (await page.record({ ...createEvent(), date: date.value, amount: money })).lines;
  };
  const pay = createSubmitHandler(() => ({
    type: "settlement.recorded",
    settlement: createUuid(),
    from: from.value,
    to: to.value,
  }));
  const writeOff = createSubmitHandler(() => ({
    type: "write_off.recorded",
    writeOff: createUuid(),
    debtor: from.value,
    creditor: to.value,
  }));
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
    const names = members.map((other) => other.name);
    const problem = findMemberProblem(name.value, names, messages);
    if (problem !== undefined) return createRejectionLine(problem);
    const member = { id: createUuid(), name: name.value.trim() };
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
