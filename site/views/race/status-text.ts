import { element, type Markup } from "../../markup/markup.ts";
import type { RenderMode } from "./board.ts";
import { getLevel, getRemainingCounts, type PlayerState, type RaceView } from "./race-view.ts";
import { getParticipantStatuses } from "./timeline.ts";

/** Renders how many interleavings break the rule, with links to those numbers in the result. */
export function renderHeadline({ view, state }: PlayerState, mode: RenderMode): Markup {
  const { messages, race, labels } = view;
  const { orders, broken, outcomes } = getLevel(race, state.level);
  if (orders === null || broken === null) return undefined;
  const all = renderFigureLink(view, `/levels/${state.level}/orders`, orders);
  const [failing, passing] = [BigInt(broken), BigInt(orders) - BigInt(broken)];
  const strong = (parts: readonly Markup[]) => element("b", {}, ...parts);
  if (failing > 0n) {
    const failingFigure = renderFigureLink(view, `/levels/${state.level}/broken`, broken);
    const { one, many } = labels.failing;
    const isFew = mode === "played" && passing > 0n && passing < 10n;
    return [
      strong(messages.someFail<Markup>(failingFigure, all, failing === 1n ? one : many)),
      isFew ? [messages.space, messages.findPassing(passing)] : undefined,
    ];
  }
  const abortedCount = outcomes
    .filter(({ ends }) => ends.some((end) => end !== "ok"))
    .reduce((sum, outcome) => sum + BigInt(outcome.orders ?? 0), 0n);
  return [
    strong(messages.noneFails<Markup>(all, labels.failing.one)),
    abortedCount > 0n ? [messages.space, messages.someAborted(abortedCount)] : undefined,
  ];
}

function renderFigureLink({ documentUrl }: RaceView, pointer: string, text: string): Markup {
  return element("a", { class: "figure", href: `${documentUrl}${pointer}` }, text);
}

/** Renders which outcomes are still possible after the last step. */
export function renderRaceStatus(playerState: PlayerState): Markup {
  const { view, steps, next } = playerState;
  if (next.length === 0) return renderOutcome(playerState);
  const { messages, names, labels } = view;
  if (steps.length === 0)
    return messages.instructions(
      next.map(({ who: participantIndex }) => names[participantIndex] ?? ""),
    );
  const waiting = getParticipantStatuses(playerState).flatMap(({ tag }, participantIndex) =>
    tag === "waits" ? [participantIndex] : [],
  );
  const waits = waiting.map(
    (participantIndex) => `${messages.waitsFor(names[participantIndex] ?? "")}${messages.space}`,
  );
  const { all, broken } = getRemainingCounts(view, playerState.node);
  if (broken === all) {
    return [
      mark("bad", messages.tooLate),
      messages.space,
      ...waits,
      messages.allLeftFail(all, labels.failing),
    ];
  }
  if (broken === 0n) {
    return [
      mark("good", messages.safe),
      messages.space,
      ...waits,
      messages.noneLeftFails(labels.failing),
    ];
  }
  return [...waits, messages.someLeftFail(broken, all, labels.failing)];
}

function renderOutcome(playerState: PlayerState): Markup {
  const { view, steps, node } = playerState;
  const { messages, names, labels, race } = view;
  const isBroken = getRemainingCounts(view, node).broken > 0n;
  const errors = steps.flatMap(({ answers }) =>
    answers.flatMap(({ who: participantIndex, answer }) =>
      "refused" in answer
        ? [
            messages.aborted(
              names[participantIndex] ?? "",
              messages.errorNames[answer.refused] ?? messages.otherError,
              answer.refused,
            ),
          ]
        : [],
    ),
  );
  const end = race.nodes[node];
  const ends = end === undefined || Array.isArray(end) ? [] : end.ends;
  const stuck = ends.flatMap((outcome, participantIndex) =>
    outcome === "waits" ? [messages.stuck(names[participantIndex] ?? "")] : [],
  );
  const details = [...errors, ...stuck];
  return [
    isBroken ? mark("bad", labels.broken) : mark("good", labels.passed),
    messages.space,
    (details.length === 0 ? [messages.noError] : details).join(messages.space),
  ];
}

function mark(verdict: "good" | "bad", text: string): Markup {
  return element("strong", { class: `mark ${verdict}` }, text);
}
