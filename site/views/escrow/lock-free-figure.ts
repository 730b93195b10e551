import type { Language } from "@receipts/formats/site/languages.ts";
import { createVerdictBadge, element, type Markup, withSources } from "@receipts/markup/markup.ts";
import { escrowChartMessages } from "../../i18n/en/escrow-chart.ts";
import { type LockFreeMessages, lockFreeMessages } from "../../i18n/en/lock-free.ts";
import {
  decideTransfers,
  type EscrowAccount,
  findViolatingOrder,
  type Transfer,
  type TransferDecision,
} from "./decide.ts";
import { renderDecisionChart } from "./decision-chart.ts";

/**
 * The state of the figure that illustrates lock-free batch admission. The transfers have the amounts that the reader
 * chose.
 */
export type EscrowFigureState = {
  readonly language: Language;
  readonly accounts: readonly EscrowAccount[];
  readonly transfers: readonly Transfer[];
  /** The id of the deferred transfer that the reader has forced into the batch, if any. */
  readonly forced: string | undefined;
  /** The only account to draw. By default, the chart has all of them. */
  readonly onlyAccount?: string | undefined;
};

/** Returns the attributes of the sliders, which reach a little beyond the largest published amount. */
export function getSliderRange(transfers: readonly Transfer[]) {
  return { min: 5, max: Math.max(...transfers.map(({ amount }) => amount)) + 20, step: 5 };
}

/** Renders a transfer's verdict. A deferred transfer also has a button that forces it into the batch. */
export function renderTransferVerdict(figureState: EscrowFigureState, id: string): Markup {
  const messages = lockFreeMessages[figureState.language];
  const decision = decideTransfers(figureState.accounts, figureState.transfers).find(
    (transfer) => transfer.id === id,
  );
  if (decision?.violation === undefined) return createVerdictBadge("good", messages.anyOrder);
  const isForced = figureState.forced === id;
  const badge = isForced
    ? createVerdictBadge("bad", messages.forced)
    : createVerdictBadge("deferred", messages.deferred);
  const button = element(
    "button",
    {
      type: "button",
      "data-force": id,
      "aria-label": isForced ? undefined : messages.forceLabel(id),
    },
    isForced ? messages.undo : messages.force,
  );
  return [badge, " ", button];
}

/** Renders the escrow chart of the transfers. If one is forced in, a cross marks the balance that violates a bound. */
export function renderEscrowChart(figureState: EscrowFigureState): Markup {
  const { language, accounts, transfers, forced, onlyAccount } = figureState;
  const decisions = decideTransfers(accounts, transfers);
  return renderDecisionChart(
    { accounts, decisions, forced, onlyAccount },
    escrowChartMessages[language],
  );
}

/**
 * Returns the balances after the forced transfer has violated its limit, or the initial balances if no transfer is
 * forced.
 */
function computeBalances(
  figureState: EscrowFigureState,
  decisions: readonly TransferDecision[],
): ReadonlyMap<string, number> {
  const balances = new Map(figureState.accounts.map(({ name, initial }) => [name, initial]));
  for (const { from, to, amount } of getForcedOrder(figureState, decisions)) {
    balances.set(from, (balances.get(from) ?? 0) - amount);
    balances.set(to, (balances.get(to) ?? 0) + amount);
  }
  return balances;
}

function getForcedOrder(
  { forced }: EscrowFigureState,
  decisions: readonly TransferDecision[],
): readonly Transfer[] {
  const transfer = decisions.find(({ id, violation }) => id === forced && violation !== undefined);
  return transfer === undefined ? [] : findViolatingOrder(decisions, transfer);
}

/**
 * Renders how many transfers can commit together and why the first deferred transfer was deferred. If a transfer has been
 * forced in, renders the order that violates its limit instead.
 */
export function renderEscrowStatus(figureState: EscrowFigureState): Markup {
  const messages = lockFreeMessages[figureState.language];
  const decisions = decideTransfers(figureState.accounts, figureState.transfers);
  const order = getForcedOrder(figureState, decisions);
  const forcedViolation = decisions.find(({ id }) => id === order.at(-1)?.id)?.violation;
  if (forcedViolation !== undefined) {
    const balance = computeBalances(figureState, decisions).get(forcedViolation.account);
    const [headline, explanation] = messages.violation(
      order.map(({ id }) => id).join(" → "),
      forcedViolation.account,
      String(balance).replace("-", "\u2212"),
    );
    return [element("strong", { class: "mark bad" }, headline), " ", explanation];
  }
  const admitted = decisions.filter(({ violation }) => violation === undefined).length;
  const summary = messages.summary(admitted, decisions.length);
  return [
    withSources(element("strong", { class: "mark good" }, summary), "/price/admitted"),
    " ",
    renderFirstDeferral(decisions, messages),
  ];
}

function renderFirstDeferral(
  decisions: readonly TransferDecision[],
  messages: LockFreeMessages,
): Markup {
  const index = decisions.findIndex(({ violation }) => violation !== undefined);
  const transfer = decisions[index];
  if (transfer?.violation === undefined) return undefined;
  const { side, account, overshoot } = transfer.violation;
  const text = messages[side](transfer.id, account, overshoot, transfer.amount - overshoot);
  const trace = `/operations/${index}/why/0`;
  return withSources(element("span", {}, text), `${trace}/shortfall`, `${trace}/headroom`);
}
