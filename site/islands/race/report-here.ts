// The script of the page that `yichus race --report` writes. `scripts/race-player.ts` bundles it for the solver.
import type { RaceReport } from "@receipts/formats/solver/race-report.ts";
import type { Choices } from "../../views/race/orders.ts";
import { reportFrame, reportParts } from "../../views/race/report/report-parts.ts";
import { reportedRace } from "../../views/race/report/reported-race.ts";
import { clearestOrder, leftAt, type Moment } from "../../views/race/shown-race.ts";
import { partOf } from "../widget/define.ts";
import { fill } from "../widget/elements.ts";
import { onControl } from "./on-control.ts";
import { type Acts, perform, playerIn } from "./player.ts";

playReport(partOf(document, "#player"), JSON.parse(partOf(document, "#report").textContent));

function playReport(host: HTMLElement, report: RaceReport): void {
  const { race, passes, opening } = report;
  const shown = reportedRace(race);
  fill(host, reportFrame(report));
  host.hidden = false;
  host.classList.toggle("unwatched", shown.watched.length === 0);
  const board = partOf(host, ".board");
  board.classList.toggle("crowded", race.transactions.length > 2);
  board.style.setProperty("--lanes", String(race.transactions.length));

  const player = playerIn(host, { shown, level: opening }, (moment) => {
    const pass = passes[moment.state.level];
    return pass === undefined ? [] : reportParts(moment, pass);
  });
  const exampleAt = (level: number) => passes[level]?.failure ?? clearestOrder(shown, level);
  /** The order that "Next step" follows. Stepping back does not shorten it. */
  let route: Choices = [];
  const acts: Acts = {
    ...player.acts,
    level: (at) => {
      const level = Number(at);
      route = exampleAt(level);
      player.open(shown, level, route);
    },
    clearest: () => player.show({ choices: exampleAt(player.now().state.level) }),
    step: (count) => player.show({ choices: route.slice(0, Number(count)) }),
    next: () => {
      const moment = player.now();
      const who = route[moment.turns.length] ?? towardFailure(moment);
      if (who !== undefined) perform(acts, `go ${who}`);
    },
  };
  const act = (what: string): void => {
    perform(acts, what);
    const { choices } = player.now().state;
    if (choices.some((who, turn) => route[turn] !== who)) route = choices;
    for (const [at, turn] of board.querySelectorAll(".turn:not(.ahead)").entries()) {
      turn.setAttribute("data-does", `step ${at + 1}`);
    }
    scrollToLastTurn(partOf(board, ".turns"));
  };
  onControl(host, act);
  act("reveal");
  act(`level ${opening}`);
}

/** Returns a transaction whose turn can still lead to a failure, or else any that can move. */
function towardFailure({ shown, next }: Moment): number | undefined {
  return (next.find((turn) => leftAt(shown, turn.next).broken > 0n) ?? next[0])?.who;
}

/** Scrolls a long board, and not the page, so that the last turn is in its middle. */
function scrollToLastTurn(turns: HTMLElement): void {
  turns.tabIndex = 0;
  const last = turns.querySelector<HTMLElement>(".now");
  if (last === null) return;
  turns.scrollLeft = last.offsetLeft + (last.offsetWidth - turns.clientWidth) / 2;
  turns.scrollTop = last.offsetTop + (last.offsetHeight - turns.clientHeight) / 2;
}
