import { element, type Markup } from "../../markup/markup.ts";
import type { RenderMode } from "./board.ts";
import { getLevel, getRemainingCounts, type PlayerState, type RaceView } from "./race-view.ts";
import { getParticipantStatuses } from "./timeline.ts";

/** Renders how many interleavings break the rule, with links to those numbers in the result. */
export function renderHeadline({ view, state }: PlayerState, mode: RenderMode): Markup {
  const { messages, race, labels } = view;
  const { orders, broken, outcomes } = getLevel(race, state.level);
  if (orders === null || broken === null) return undefined;
  const totalFigure = renderFigureLink(view, `/levels/${state.level}/orders`, orders);
  const [failing, passing] = [BigInt(broken), BigInt(orders) - BigInt(broken)];
  const strong = (parts: readonly Markup[]) => element("b", {}, ...parts);
  if (failing > 0n) {
    const failingFigure = renderFigureLink(view, `/levels/${state.level}/broken`, broken);
    const { one, many } = labels.failing;
    const hasFewPassing = mode === "played" && passing > 0n && passing < 10n;
    return [
      strong(messages.someFail<Markup>(failingFigure, totalFigure, failing === 1n ? one : many)),
      hasFewPassing ? [messages.space, messages.findPassing(passing)] : undefined,
    ];
  }
  const abortedCount = outcomes
    .filter(({ ends }) => ends.some((end) => end !== "ok"))
    .reduce((sum, outcome) => sum + BigInt(outcome.orders ?? 0), 0n);
  return [
    strong(messages.noneFails<Markup>(totalFigure, labels.failing.one)),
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
  const waitingIndexes = getParticipantStatuses(playerState).flatMap(({ tag }, participantIndex) =>
    tag === "waits" ? [participantIndex] : [],
  );
  const waitMessages = waitingIndexes.map(
    (participantIndex) => `${messages.waitsFor(names[participantIndex] ?? "")}${messages.space}`,
  );
  const { all, broken } = getRemainingCounts(view, playerState.node);
  if (broken === all) {
    return [
      mark("bad", messages.tooLate),
      messages.space,
      ...waitMessages,
      messages.allLeftFail(all, labels.failing),
    ];
  }
  if (broken === 0n) {
    return [
      mark("good", messages.safe),
      messages.space,
      ...waitMessages,
      messages.noneLeftFails(labels.failing),
    ];
  }
  return [...waitMessages, messages.someLeftFail(broken, all, labels.failing)];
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
  const stuckMessages = ends.flatMap((outcome, participantIndex) =>
    outcome === "waits" ? [messages.stuck(names[participantIndex] ?? "")] : [],
  );
  const details = [...errors, ...stuckMessages];
  return [
    isBroken ? mark("bad", labels.broken) : mark("good", labels.passed),
    messages.space,
    (details.length === 0 ? [messages.noError] : details).join(messages.space),
  ];
}

function mark(verdict: "good" | "bad", text: string): Markup {
  return element("strong", { class: `mark ${verdict}` }, text);
}
