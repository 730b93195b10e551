import { element, type Markup } from "@receipts/markup/markup.ts";
import type { HotAccountMessages } from "../../i18n/en/hot-account.ts";
import { hotAccount, listPayouts, type PayoutOutcome, type PayoutSettings } from "./payouts.ts";

/** Draws a row for each transfer and a column for each round. A row stays empty if it has no outcome. */
export function renderTimeline(
  settings: PayoutSettings,
  outcomes: readonly PayoutOutcome[],
  messages: HotAccountMessages,
): Markup {
  const transfers = listPayouts(settings);
  const rounds = countRounds(outcomes);
  const axis = element(
    "div",
    { class: "round-axis" },
    element("span", {}, messages.round),
    transfers.map((_, index) =>
      element("span", { class: index < rounds && "used" }, String(index + 1)),
    ),
  );
  const rows = transfers.map(({ from, to }, index) => {
    const outcome = outcomes[index];
    const payer = from === hotAccount ? element("b", {}, from) : from;
    return element(
      "div",
      {},
      element("span", { class: "payout" }, payer, ` → ${to}`),
      outcome && renderCells(outcome, from, messages),
    );
  });
  const attributes = { class: "payouts", role: "img", "aria-label": messages.description };
  return element("div", attributes, axis, rows);
}

/** Renders the number of rounds, and how many transfers wait, commit or do not fit. */
export function renderSummary(
  outcomes: readonly PayoutOutcome[],
  messages: HotAccountMessages,
): Markup {
  const count = (tag: PayoutOutcome["tag"]) => outcomes.filter((it) => it.tag === tag).length;
  const waiting = outcomes.filter((it) => it.tag !== "deferred" && it.waitedRounds > 0).length;
  const rounds = messages.rounds(countRounds(outcomes));
  return [
    element("strong", { class: waiting > 0 && "queued" }, rounds),
    " ",
    element(
      "span",
      {},
      waiting > 0 ? [messages.waiting(waiting, hotAccount), " ", element("br")] : undefined,
      messages.committed(count("committed"), outcomes.length, waiting === 0),
      count("refused") > 0 ? messages.refusedCount(count("refused")) : undefined,
      count("deferred") > 0 ? messages.deferredCount(count("deferred")) : undefined,
    ),
  ];
}

function countRounds(outcomes: readonly PayoutOutcome[]): number {
  return Math.max(0, ...outcomes.map((it) => (it.tag === "committed" ? it.waitedRounds + 1 : 0)));
}

function renderCells(outcome: PayoutOutcome, payer: string, messages: HotAccountMessages): Markup {
  if (outcome.tag === "deferred")
    return element("span", { class: "mark deferred" }, messages.deferred(payer, outcome.shortfall));
  const waits = Array.from({ length: outcome.waitedRounds }, () =>
    element("span", { class: "waits" }, messages.waits),
  );
  const end =
    outcome.tag === "committed"
      ? element("span", { class: "commits" }, element("span", {}, messages.commits))
      : element("span", { class: "no-funds" }, messages.refused);
  return [waits, end];
}
