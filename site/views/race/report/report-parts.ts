import type { RaceEnd } from "@receipts/formats/solver/race.ts";
import type { RaceReport, ReportedPass } from "@receipts/formats/solver/race-report.ts";
import { isBroken } from "@receipts/formats/solver/race-walk.ts";
import { messages as englishMessages } from "../../../i18n/en/race.ts";
import { createVerdictBadge, element, type Markup } from "../../../markup/markup.ts";
import { renderBoard } from "../board.ts";
import { renderControl } from "../controls.ts";
import { renderLog } from "../log.ts";
import { renderOverview } from "../overview.ts";
import { getLevel, type PlayerState } from "../race-view.ts";
import { renderRaceStatus } from "../status-text.ts";
import { renderCommittedTables, renderStepDetails, variesPlaceholder } from "./step.ts";

/** Renders the frame of a report's player, with an empty element for each part. */
export function renderReportFrame({ passes, opening: initialLevel }: RaceReport): Markup {
  const part = (tag: string, name: string, role?: string) =>
    element(tag, { class: name, "data-part": name, role });
  const renderLevelRadio = ({ label }: ReportedPass, value: number) => {
    const radio = { type: "radio", name: "level", "data-does": "level", value };
    return element(
      "label",
      {},
      element("input", { ...radio, checked: value === initialLevel }),
      label,
    );
  };
  const legend = element("legend", {}, englishMessages.levels);
  return element(
    "div",
    { class: "played" },
    element("h2", {}, "Interleavings"),
    element("fieldset", { class: "levels" }, legend, passes.map(renderLevelRadio)),
    part("p", "fact"),
    part("div", "controls"),
    part("div", "board"),
    part("p", "says", "status"),
    element("div", { class: "details" }, part("div", "step"), part("div", "tables")),
    part("div", "ways"),
    element(
      "details",
      { class: "log" },
      element("summary", {}, englishMessages.log),
      element("div", { "data-part": "log" }),
    ),
  );
}

/**
 * Renders the parts of a report's player. If the search of a level was incomplete, the level has no counts and its
 * nodes omit some interleavings, so counts are not derived from them.
 */
export function renderReportParts(
  playerState: PlayerState,
  { kind, verdict, failure }: ReportedPass,
): readonly (readonly [string, Markup])[] {
  const { view, state, next } = playerState;
  const isCounted = getLevel(view.race, state.level).orders !== null;
  const isStart = state.choices.length === 0;
  const controls = [
    renderControl("again", view.messages.startOver, isStart),
    renderControl("undo", "Previous step", isStart),
    renderControl("next", "Next step", next.length === 0),
    renderControl(
      "clearest",
      failure ? view.messages.showFailure : view.messages.example,
      isStart && next.length === 0,
    ),
  ];
  return [
    ["fact", createVerdictBadge(kind, verdict)],
    ["controls", controls],
    ["board", renderBoard(isCounted ? playerState : withUncountedMessages(playerState), "played")],
    ["says", renderStatus(playerState, isCounted)],
    ["step", renderStepDetails(playerState)],
    ["tables", renderCommittedTables(playerState)],
    ["ways", isCounted ? renderOverview(playerState, "played") : undefined],
    ["log", renderLog(playerState, variesPlaceholder)],
  ];
}

/**
 * Adapts the messages to an incompletely searched level, where a transaction without a recorded next step may still be
 * unfinished.
 */
function withUncountedMessages(playerState: PlayerState): PlayerState {
  const { view, node } = playerState;
  if (!Array.isArray(view.race.nodes[node])) return playerState;
  const noNextStepText = "has no recorded next step";
  const messages = { ...view.messages, isDone: noNextStepText, wasAborted: noNextStepText };
  return { ...playerState, view: { ...view, messages } };
}

function renderStatus(playerState: PlayerState, isCounted: boolean): Markup {
  const node = playerState.view.race.nodes[playerState.node];
  if (node !== undefined && !Array.isArray(node))
    return renderOutcome(playerState, node, isCounted);
  if (isCounted) return renderRaceStatus(playerState);
  if (playerState.next.length > 0)
    return "The search is incomplete. Only recorded steps can be chosen.";
  return playerState.steps.length === 0
    ? "No interleaving was recorded."
    : "The search did not continue from here.";
}

function renderOutcome(
  { view: { race, messages } }: PlayerState,
  end: RaceEnd,
  isCounted: boolean,
): Markup {
  const ruleMessages = end.broken.map((rule) => messages.broken(race.rules[rule]?.name ?? ""));
  const transactionMessages = end.ends.flatMap((outcome, participantIndex) => {
    const name = race.transactions[participantIndex] ?? "";
    if (outcome === "ok") return [];
    if (outcome === "waits") return [messages.stuck(name)];
    const meaning = Object.hasOwn(messages.errorNames, outcome)
      ? ` (${messages.errorNames[outcome]})`
      : "";
    return [`${name} ended with ${outcome}${meaning}.`];
  });
  const passingBadge = isCounted
    ? createVerdictBadge("good", "This interleaving breaks no rule.")
    : createVerdictBadge(
        "unknown",
        "This interleaving breaks no rule, but the search is incomplete.",
      );
  const verdict = isBroken(end)
    ? createVerdictBadge("bad", "This interleaving fails.")
    : passingBadge;
  return [verdict, " ", [...ruleMessages, ...transactionMessages].join(" ")];
}
