import { buttonRow, element, line, verdictLine } from "../widget/elements.ts";
import { checkbox, dateInput, field, offer, select, textInput } from "../widget/fields.ts";
import { eventsText, minorOf, newId } from "./events.ts";
import { currencySelect, exponentIn, problemLine } from "./expense-form.ts";
import { fieldRow, formPart } from "./layout.ts";
import { actionArea, type LedgerState } from "./state.ts";
import { words } from "./words.ts";

/** Creates the form that records a payment or forgives a debt. */
export function transfers(page: LedgerState): HTMLElement {
  const [from, to, currency] = [select(), select(), currencySelect(page)];
  const amount = textInput("decimal");
  const date = dateInput();
  const { result, action } = actionArea(page);
  page.onView(() => {
    const members = page.group().members.map(({ member, name }) => ({ value: member, text: name }));
    offer(from, members);
    offer(to, members);
  });
  to.selectedIndex = to.length - 1;
  const send = (about: () => object) => async () => {
    const typed = { name: words.amount, text: amount.value, currency: currency.value };
    const exponent = Number(exponentIn(page, typed.currency));
    const minor = minorOf(typed.text, exponent);
    if (minor === undefined) return problemLine({ ...typed, exponent });
    const sum = { currency: typed.currency, minor: minor.toString() };
    return (await page.record({ ...about(), date: date.value, amount: sum })).lines;
  };
  const pay = send(() => ({
    type: "settlement.recorded",
    settlement: newId(),
    from: from.value,
    to: to.value,
  }));
  const letGo = send(() => ({
    type: "write_off.recorded",
    writeOff: newId(),
    debtor: from.value,
    creditor: to.value,
  }));
  return formPart(
    words.transfer,
    fieldRow(
      field(words.from, from),
      field(words.to, to),
      field(words.amount, amount),
      field(words.currency, currency),
      field(words.when, date),
    ),
    buttonRow(action(words.pay, pay), action(words.letGo, letGo)),
    result,
  );
}

/** Creates the form that adds a member. */
export function joining(page: LedgerState): HTMLElement {
  const { session } = page;
  const name = textInput();
  const { result, action } = actionArea(page);
  const join = async () => {
    const { group, name: called } = page.group();
    const member = { id: newId(), name: name.value.trim() };
    const events = eventsText({ id: group, name: called, members: [member] }, []);
    const recorded = await session.perform({ tag: "record", events });
    if (!recorded.ok) return [verdictLine("bad", words.refused, recorded.problem)];
    name.value = "";
    await page.refresh();
    return [line(words.joined(member.name))];
  };
  return formPart(
    words.newMember,
    fieldRow(field(words.name, name)),
    buttonRow(action(words.join, join)),
    result,
  );
}

/** Creates the switch for automatic delivery, and a button that delivers once. */
export function relaying(page: LedgerState): HTMLElement {
  const { autoRelay } = page;
  const { result, action } = actionArea(page);
  const box = checkbox(autoRelay.value);
  const label = element("label", "check", box, " ", words.autoRelay);
  box.addEventListener("change", () => {
    autoRelay.value = box.checked;
  });
  const hand = async () => {
    const { undelivered } = page.view().status;
    await page.relay();
    return [line(words.handed(undelivered))];
  };
  return formPart(words.relay, line(label), buttonRow(action(words.hand, hand)), result);
}
