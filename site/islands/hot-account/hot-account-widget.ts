import { hotAccountMessages } from "../../i18n/en/hot-account.ts";
import {
  type PayoutOutcome,
  type PayoutSettings,
  runWithLocks,
} from "../../views/hot-account/payouts.ts";
import { renderSummary, renderTimeline } from "../../views/hot-account/timeline.ts";
import { defineWidget, pageLanguage, queryRequired } from "../widget/define.ts";
import { setContent } from "../widget/elements.ts";
import { formatFailure, toTaskFailure } from "../widget/failure.ts";
import { followControls } from "../widget/follow-controls.ts";
import { lazy } from "../widget/load.ts";
import { openPayoutSolver } from "./solve-payouts.ts";

const messages = hotAccountMessages[pageLanguage];

/** How long the previous picture may stay while the solver works. Clearing it at once would make a slider flicker. */
const outdatedMillisecondsMax = 300;

/** `<hot-account>` lets the reader queue transfers for the lock of one account, and then commit them as a batch. */
defineWidget("hot-account", (host) => {
  const loadSolver = lazy(() => openPayoutSolver(JSON.parse(host.dataset["command"] ?? "")));
  const solve = async (settings: PayoutSettings) => (await loadSolver())(settings);
  let current: PayoutSettings | undefined;
  const update = (): void => {
    const settings = readSliders(host);
    current = settings;
    for (const [name, value] of Object.entries(settings))
      setContent(queryRequired(host, `[data-value=${name}]`), String(value));
    const show = (outcomes: readonly PayoutOutcome[], notice?: string): void => {
      if (settings === current) draw(host, settings, outcomes, notice);
    };
    if (!queryRequired<HTMLInputElement>(host, "[value=batch]").checked) {
      show(runWithLocks(settings, Number(host.dataset["balance"])));
      return;
    }
    const timer = setTimeout(() => show([], messages.deciding), outdatedMillisecondsMax);
    void solve(settings)
      .then(show, (error: unknown) => show([], formatFailure(toTaskFailure(error), messages)))
      .finally(() => clearTimeout(timer));
  };
  followControls(host, update);
  // The figure fills the first screen, so a pointer above it is no reason to download the solver.
  const warmUp = () => void solve(readSliders(host)).catch(() => undefined);
  host.addEventListener("input", warmUp, { once: true });
});

function readSliders(host: HTMLElement): PayoutSettings {
  const read = (name: keyof PayoutSettings) =>
    queryRequired<HTMLInputElement>(host, `[name=${name}]`).valueAsNumber;
  return { hotCount: read("hotCount"), amount: read("amount") };
}

function draw(
  host: HTMLElement,
  settings: PayoutSettings,
  outcomes: readonly PayoutOutcome[],
  notice: string | undefined,
): void {
  const timeline = renderTimeline(settings, outcomes, messages);
  setContent(queryRequired(host, "[data-part=picture]"), timeline);
  setContent(queryRequired(host, "[role=status]"), notice ?? renderSummary(outcomes, messages));
}
