import { type RedeliverySender, redeliverySenders } from "@receipts/formats/site/redelivery.ts";
import { formatThousands } from "@receipts/formats/text/thousands.ts";
import { element, type Markup } from "@receipts/markup/markup.ts";
import type { RedeliveryMessages } from "../../i18n/en/redelivery.ts";
import { type Attempt, getReason, getVerdict, type Ledgers, type Step } from "./attempt.ts";

/** Renders a table with a row for each step. On a wide screen, the style sheet turns its rows into columns. */
export function renderAttempt({ steps, ledgers }: Attempt, messages: RedeliveryMessages): Markup {
  const renderRow = (name: string, label: string, render: (sender: RedeliverySender) => Markup) =>
    element(
      "tr",
      { class: name },
      element("th", { scope: "row" }, label),
      redeliverySenders.map((sender) => element("td", {}, render(sender))),
    );
  const senders = redeliverySenders.map((sender) =>
    element("th", { scope: "col" }, messages.senders[sender]),
  );
  return element(
    "table",
    {},
    element(
      "tbody",
      {},
      element("tr", { class: "senders" }, element("td", {}), senders),
      steps.map((step) =>
        renderRow(`is-${step.action}`, messages.steps[step.action], (sender) =>
          renderEffect(step, sender, messages),
        ),
      ),
      renderRow("owed", messages.balance, (sender) => renderBalance(ledgers, sender)),
    ),
  );
}

function renderEffect(step: Step, sender: RedeliverySender, messages: RedeliveryMessages): Markup {
  const journals = step.after[sender].journals.slice(step.before[sender].journals.length);
  if (journals.length === 0) {
    const reason = getReason(step, sender);
    return element(
      "div",
      { class: reason === "known" ? "box is-known" : "box waits" },
      messages.reasons[reason],
    );
  }
  return journals.map(({ key, share }) =>
    element(
      "div",
      { class: `box writes ${key.endsWith(":v1") ? "is-bill" : "is-correction"}` },
      // A key breaks only after a colon.
      element(
        "code",
        {},
        key.split(/(?<=:)/).map((part) => element("span", {}, part)),
      ),
      " ",
      formatYen(share),
    ),
  );
}

function renderBalance(ledgers: Ledgers, sender: RedeliverySender): Markup {
  const { balance, waiting, parked } = ledgers[sender];
  const isDoubled = sender === "newId" && getVerdict(ledgers) === "twice";
  const pending = waiting + parked > 0 ? "is-pending" : undefined;
  return element("b", { class: isDoubled ? "is-doubled" : pending }, formatYen(balance));
}

function formatYen(minor: string): string {
  return formatThousands(minor)
    .replace(/^(?=[1-9])/, "+")
    .replace("-", "\u2212");
}
