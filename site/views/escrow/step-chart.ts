import { renderLabel } from "@receipts/astro/views/admission/band-chart.ts";
import { createLinearScale } from "@receipts/astro/views/admission/scale.ts";
import { createVerdictBadge, element, type Markup, withSources } from "@receipts/markup/markup.ts";
import type { FailedTransferMessages } from "../../i18n/en/failed-transfer.ts";
import type { BalanceStep } from "./balance-steps.ts";

/** The account that a step chart draws. */
export type StepAxis = {
  readonly account: string;
  readonly initial: number;
  readonly cap: number;
  /** The JSON pointer of the account in the admission result. */
  readonly pointer: string;
};

type StepChartOptions = StepAxis & {
  /** The balances that the scale covers, which are the same for all the charts of a figure. */
  readonly balances: readonly number[];
  /** Selects the balances that are drawn as violations. */
  readonly isWrong: (balance: number) => boolean;
  readonly messages: FailedTransferMessages;
};

type BalanceScale = (balance: number) => number;

const width = 310;
/** The axis leaves room for the ids, and for a balance at each end. */
const axis = { left: 56, width: 224 };
const top = 22;
const rowHeight = 26;
const barHeight = 20;
const textY = 14.5;

/** Draws each transfer as a bar that starts where the previous one ended. */
export function renderStepChart(steps: readonly BalanceStep[], options: StepChartOptions): Markup {
  const { account, initial, cap, pointer, balances, messages } = options;
  const [low, high] = [Math.min(initial, ...balances), Math.max(cap, ...balances)];
  const linear = createLinearScale(BigInt(low), BigInt(high), axis);
  const scale: BalanceScale = (balance) => linear(BigInt(balance));
  const height = top + steps.length * rowHeight;
  const renderLine = (name: string, balance: number, y2: number) =>
    element("line", { class: name, x1: scale(balance), x2: scale(balance), y1: top - 6, y2 });
  const above = (balance: number) => ({ x: scale(balance), y: 11, anchor: "middle" });
  const description = steps.map(({ id, after }) => messages.describe(id, account, after)).join(" ");
  return element(
    "svg",
    {
      class: "band-picture",
      viewBox: `0 0 ${width} ${height}`,
      role: "img",
      "aria-label": description,
    },
    renderLine("limit", cap, height),
    steps.map((step, index) =>
      element(
        "g",
        { transform: `translate(0 ${top + index * rowHeight})` },
        renderLabel("name", { x: 0, y: textY }, step.id),
        renderStep(step, scale, options),
      ),
    ),
    renderLine("start", initial, top + barHeight + 3),
    withSources(
      renderLabel("value", above(initial), messages.start(account, initial)),
      `${pointer}/initial`,
    ),
    withSources(renderLabel("soft", above(cap), messages.cap(cap)), `${pointer}/bounds/*/limit`),
  );
}

/** Says whether the balance stays within its cap. */
export function renderCapVerdict(steps: readonly BalanceStep[], options: StepChartOptions): Markup {
  const { account, initial, cap, messages } = options;
  const peak = Math.max(initial, ...steps.map(({ after }) => after));
  const verdict =
    peak > cap
      ? createVerdictBadge("bad", messages.over(account, peak))
      : createVerdictBadge("good", messages.within(account, peak));
  return element("p", {}, verdict);
}

function renderStep(
  { status, delta, before, after }: BalanceStep,
  scale: BalanceScale,
  { cap, isWrong, messages }: StepChartOptions,
): Markup {
  const renderBar = (name: string, from: number, to: number) =>
    element("rect", {
      class: name,
      x: scale(Math.min(from, to)),
      width: Math.abs(scale(to) - scale(from)).toFixed(2),
      height: barHeight,
    });
  const leftOf = (balance: number) => ({ x: scale(balance) - 5, y: textY, anchor: "end" });
  const x = scale(before);
  const connector = element("line", {
    class: "connector",
    x1: x,
    x2: x,
    y1: barHeight - rowHeight,
    y2: barHeight,
  });
  if (status === "deferred")
    return [connector, renderLabel("refusal", leftOf(before), messages.deferred)];
  const target = before + delta;
  const middle = { x: (x + scale(target)) / 2, y: textY, anchor: "middle" };
  const amount = delta > 0 ? `+${delta}` : `\u2212${-delta}`;
  if (status === "failed") {
    return [
      renderBar("failed-bar", before, target),
      connector,
      renderLabel("soft", middle, amount),
      renderLabel("failed-label", leftOf(Math.min(before, target)), messages.failed),
    ];
  }
  const end = delta > 0 ? { x: scale(after) + 2, y: textY } : leftOf(after);
  return [
    renderBar("admitted", before, after),
    after > cap ? renderBar("over-cap", cap, after) : undefined,
    connector,
    withSources(renderLabel("piece", middle, amount), "/operations/*/effects/*/delta"),
    renderLabel(isWrong(after) ? "violation" : "running-total", end, String(after)),
  ];
}
