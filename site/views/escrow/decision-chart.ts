import {
  bandCenterY,
  describeBands,
  renderBand,
  renderCross,
  renderExcess,
  renderLabel,
} from "@receipts/astro/views/admission/band-chart.ts";
import {
  type BandFrame,
  columnFrame,
  narrowFrame,
} from "@receipts/astro/views/admission/band-frame.ts";
import {
  type BandKey,
  type BandLayout,
  type Deferral,
  fixedRowHeight,
  getExtent,
  layOutEscrowBands,
  layOutOvershoot,
  noteY,
} from "@receipts/astro/views/admission/band-layout.ts";
import { element, type Markup, withSources } from "@receipts/markup/markup.ts";
import type { EscrowChartMessages } from "../../i18n/en/escrow-chart.ts";
import type { EscrowAccount, TransferDecision } from "./decide.ts";

/** Transfers that the page decided itself, without the solver. */
type DecidedBatch = {
  readonly accounts: readonly EscrowAccount[];
  readonly decisions: readonly TransferDecision[];
  /** The id of the deferred transfer that the reader has forced into the batch, if any. */
  readonly forced: string | undefined;
  /** The only account to draw. By default, the chart has all of them. */
  readonly onlyAccount: string | undefined;
};

/** The scale covers at least these balances, so that it rarely changes while the reader drags an amount. */
const axisEnds = [-40n, 240n];
/** The range that the scale keeps free beyond a violating balance, for its label. */
const labelMargin = 30n;

/** Draws the batch like an admission result, in two sizes, of which the style sheet shows one. */
export function renderDecisionChart(batch: DecidedBatch, messages: EscrowChartMessages): Markup {
  return [
    element("div", { class: "only-wide" }, renderChart(batch, columnFrame, messages)),
    element("div", { class: "only-narrow" }, renderChart(batch, narrowFrame, messages)),
  ];
}

function renderChart(batch: DecidedBatch, frame: BandFrame, messages: EscrowChartMessages): Markup {
  const { decisions, forced, onlyAccount } = batch;
  const accounts = batch.accounts.filter(({ name }) => name === (onlyAccount ?? name));
  const keys = accounts.map((account) => toBandKey(account, decisions));
  const deferrals = accounts.flatMap((account) => listDeferrals(account, decisions));
  const labelEnds = deferrals
    .map(getExtent)
    .flatMap(({ to }) => [to - labelMargin, to + labelMargin]);
  const layout = layOutEscrowBands({ keys, operations: [] }, frame, [...axisEnds, ...labelEnds]);
  const rows = layout.rows.map((row, index) => {
    const candidates = deferrals.filter(({ trace }) => trace.key === row.key.key);
    const forcedDeferral = candidates.find(({ id }) => id === forced);
    const deferral = forcedDeferral ?? candidates[0];
    const band = element(
      "g",
      { transform: `translate(0 ${index * fixedRowHeight})` },
      renderBand(row, layout, { frame, messages }),
      deferral && renderDeferral(deferral, layout, messages),
      forcedDeferral && renderViolation(forcedDeferral, layout),
    );
    const position = batch.accounts.findIndex(({ name }) => name === row.key.key);
    return withSources(band, `/keys/${position}`);
  });
  return element(
    "svg",
    {
      class: "band-picture",
      viewBox: `0 0 ${frame.width} ${rows.length * fixedRowHeight}`,
      role: "img",
      "aria-label": describeBands(layout, messages),
    },
    rows,
  );
}

function toBandKey(
  { name, initial, minBalance, maxBalance }: EscrowAccount,
  decisions: readonly TransferDecision[],
): BandKey {
  const listAdmitted = (side: "from" | "to") =>
    decisions
      .filter((transfer) => transfer.violation === undefined && transfer[side] === name)
      .map(({ id, amount }) => ({ id, amount: String(amount) }));
  const sum = (transfers: BandKey["debits"]) =>
    transfers.reduce((total, { amount }) => total + Number(amount), 0);
  const [debits, credits] = [listAdmitted("from"), listAdmitted("to")];
  const limits = [
    { kind: "at_least", limit: minBalance },
    { kind: "at_most", limit: maxBalance },
  ] as const;
  return {
    key: name,
    initial: String(initial),
    interval: { low: String(initial - sum(debits)), high: String(initial + sum(credits)) },
    debits,
    credits,
    bounds: limits.flatMap(({ kind, limit }) =>
      Number.isFinite(limit) ? [{ kind, limit: String(limit) }] : [],
    ),
  };
}

/** Lists the transfers that the bounds of one account defer. */
function listDeferrals(
  { name, minBalance, maxBalance }: EscrowAccount,
  decisions: readonly TransferDecision[],
): readonly Deferral[] {
  return decisions.flatMap(({ id, amount, violation }): Deferral[] => {
    if (violation?.account !== name) return [];
    const isFloor = violation.side === "low";
    const trace: Deferral["trace"] = {
      key: name,
      limit: String(isFloor ? minBalance : maxBalance),
      headroom: String(amount - violation.overshoot),
      shortfall: String(violation.overshoot),
      heldBy: { side: isFloor ? "debits" : "credits" },
    };
    return [{ id, trace }];
  });
}

function renderDeferral(
  deferral: Deferral,
  { scale }: BandLayout,
  messages: EscrowChartMessages,
): Markup {
  const overshoot = layOutOvershoot(deferral, scale, noteY);
  return renderExcess(overshoot, messages[overshoot.kind](overshoot.id, overshoot.shortfall));
}

/** Marks the balance that a forced transfer reaches in the worst order. */
function renderViolation(deferral: Deferral, { scale }: BandLayout): Markup {
  const { from, to } = getExtent(deferral);
  const x = scale(to);
  const position = to < from ? { x: x - 9, anchor: "end" } : { x: x + 9, anchor: "start" };
  const text = String(to).replace("-", "\u2212");
  return [renderCross(x), renderLabel("violation", { ...position, y: bandCenterY + 4.5 }, text)];
}
