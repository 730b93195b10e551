import { type Attributes, element, type Markup } from "@receipts/markup/markup.ts";
import type { RenderMode } from "./board.ts";
import { type RacePart, renderRacePart } from "./race-parts.ts";
import { getPlayerState, type RaceView } from "./race-view.ts";
import { getOpeningState } from "./replay.ts";

export type RaceFrame = {
  readonly view: RaceView;
  readonly level: number;
  readonly isPuzzle: boolean;
};

type Choices = {
  readonly name: string;
  readonly legend: string;
  readonly choices: readonly { readonly label: string; readonly data: Attributes }[];
};

/** Renders the radio buttons that choose an isolation level or a fix. */
export function renderChoices({ name, legend, choices }: Choices, checked: number): Markup {
  const radios = choices.map(({ label, data }, value) => {
    const radio = { type: "radio", name, "data-does": "level", value, checked: value === checked };
    return element("label", {}, element("input", { ...radio, ...data }), label);
  });
  return element("fieldset", { class: "levels" }, element("legend", {}, legend), radios);
}

/** Renders the player as it opens, or its finished example for print and for readers without JavaScript. */
export function renderFrame(frame: RaceFrame, mode: RenderMode, choices?: Markup) {
  const isPlayed = mode === "interactive";
  const isPuzzle = isPlayed && frame.isPuzzle;
  const state = getPlayerState(frame.view, getOpeningState(frame, isPuzzle));
  const part = (tag: string, name: RacePart, attributes: Attributes = { class: name }) =>
    element(
      tag,
      { ...attributes, "data-part": isPlayed && name },
      renderRacePart(name, state, mode),
    );
  const says = part("p", "says", { class: "says", role: isPlayed && "status" });
  const summary = element("summary", {}, frame.view.messages.log);
  return {
    top: [
      part("p", "fact"),
      choices,
      part("div", "board", { class: `board lanes-${frame.view.names.length}` }),
      part("div", "panel", {}),
      isPlayed ? element("div", { class: "under" }, says, part("div", "controls")) : says,
    ],
    bottom: [
      part("div", "ways", { class: "ways", hidden: isPuzzle }),
      element("details", { class: "log" }, summary, part("div", "log", {})),
    ],
  };
}
