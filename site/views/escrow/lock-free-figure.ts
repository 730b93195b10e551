import type { Language } from "@receipts/formats/site/languages.ts";
import { type LockFreeMessages, lockFreeMessages } from "../../i18n/messages/lock-free.ts";
import { createVerdictBadge, element, type Markup } from "../../markup/markup.ts";
import {
  decideTransfers,
  type EscrowAccount,
  findViolatingOrder,
  type Transfer,
  type TransferDecision,
} from "./decide.ts";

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
};

/** Renders the "any order" badge for an admitted transfer, or a button that forces a deferred transfer into the batch. */
export function renderTransferVerdict(figureState: EscrowFigureState, id: string): Markup {
  const messages = lockFreeMessages[figureState.language];
  const decision = decideTransfers(figureState.accounts, figureState.transfers).find(
    (transfer) => transfer.id === id,
  );
  if (decision?.violation === undefined) return createVerdictBadge("good", messages.anyOrder);
  const isForced = figureState.forced === id;
  return element(
    "button",
    {
      type: "button",
      "data-force": id,
      "aria-label": isForced ? undefined : messages.forceLabel(id),
    },
    isForced ? messages.undo : messages.force,
  );
}

const [width, rowHeight, left] = [560, 52, 26];
const [axisMin, axisMax] = [-40, 240];

/**
 * Renders a row for each account. The range from its worst-case to its best-case balance is shaded, and a dot marks
 * its current balance.
 */
export function renderEscrowChart(figureState: EscrowFigureState): Markup {
  const messages = lockFreeMessages[figureState.language];
  const decisions = decideTransfers(figureState.accounts, figureState.transfers);
  const balances = computeBalances(figureState, decisions);
  return element(
    "svg",
    {
      viewBox: `0 0 ${width} ${rowHeight * figureState.accounts.length}`,
      role: "img",
      "aria-label": messages.chartLabel,
    },
    figureState.accounts.map((account, row) =>
      renderAccountRow(account, {
        decisions,
        balance: balances.get(account.name) ?? account.initial,
        row,
        messages,
      }),
    ),
  );
}

type AccountRowOptions = {
  readonly decisions: readonly TransferDecision[];
  readonly balance: number;
  readonly row: number;
  readonly messages: LockFreeMessages;
};

function renderAccountRow(
  account: EscrowAccount,
  { decisions, balance, row, messages }: AccountRowOptions,
): Markup {
  const { name, initial, maxBalance } = account;
  const admitted = decisions.filter(({ violation }) => violation === undefined);
  const sumTransfers = (side: "from" | "to") =>
    admitted
      .filter((transfer) => transfer[side] === name)
      .reduce((total, { amount }) => total + amount, 0);
  const [low, high] = [initial - sumTransfers("from"), initial + sumTransfers("to")];
  const y = row * rowHeight + 32;
  const isLimitViolated = balance < account.minBalance || balance > (maxBalance ?? axisMax * 9);
  const deferredTransfer = decisions.find(({ violation }) => violation?.account === name);
  const overrun = deferredTransfer?.violation;
  return element(
    "g",
    {},
    element("text", { class: "name", x: 0, y: y + 5 }, name),
    element("path", { class: "base", d: `M${left} ${y}H${width}` }),
    element("rect", {
      class: "band",
      x: toX(low),
      y: y - 9,
      width: toX(high) - toX(low),
      height: 18,
    }),
    overrun === undefined
      ? undefined
      : element("path", {
          class: "beyond",
          d:
            overrun.side === "low"
              ? `M${toX(low)} ${y}H${toX(account.minBalance - overrun.overshoot)}`
              : `M${toX(high)} ${y}H${toX((maxBalance ?? 0) + overrun.overshoot)}`,
        }),
    renderLimit(account.minBalance, messages.floorLabel, { y, balance }),
    maxBalance === undefined
      ? undefined
      : renderLimit(maxBalance, messages.capLabel(maxBalance), { y, balance }),
    element("circle", {
      class: isLimitViolated ? "now bad" : "now",
      cx: toX(balance),
      cy: y,
      r: 7,
    }),
    element(
      "text",
      {
        class: isLimitViolated ? "value bad" : "value",
        x: toX(balance),
        y: y - 12,
        "text-anchor": "middle",
      },
      String(balance).replace("-", "\u2212"),
    ),
  );
}

/** Renders a limit's line. Omits its label if the balance's label is so close that the two would read as one number. */
function renderLimit(
  limit: number,
  label: string,
  { y, balance }: { readonly y: number; readonly balance: number },
): Markup {
  return [
    element("path", { class: "limit", d: `M${toX(limit)} ${y - 15}v30` }),
    Math.abs(balance - limit) < 20
      ? undefined
      : element("text", { class: "soft", x: toX(limit) + 4, y: y - 12 }, label),
  ];
}

function toX(value: number): number {
  const clamped = Math.max(axisMin, Math.min(axisMax, value));
  return Math.round(left + ((clamped - axisMin) / (axisMax - axisMin)) * (width - left - 10));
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
 * Renders how many transfers need no lock and why the first deferred transfer was deferred. If a transfer has been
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
  const deferredTransfer = decisions.find(({ violation }) => violation !== undefined);
  const violation = deferredTransfer?.violation;
  return [
    element("strong", { class: "mark good" }, messages.summary(admitted, decisions.length)),
    " ",
    deferredTransfer === undefined || violation === undefined
      ? undefined
      : messages[violation.side](
          deferredTransfer.id,
          violation.account,
          violation.overshoot,
          deferredTransfer.amount - violation.overshoot,
        ),
  ];
}
