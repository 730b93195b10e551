import { element, type Markup } from "../../markup/markup.ts";
import { getRemainingCounts, type PlayerState } from "./race-view.ts";

/** Renders the buttons below the board. */
export function renderControls({ view, state, start }: PlayerState): Markup {
  const { messages } = view;
  const canFail = getRemainingCounts(view, start).broken > 0n;
  const isStart = state.choices.length === 0;
  // The first argument of each button is its command: "clearest" shows the example interleaving, and "again" restarts.
  return [
    renderControl("clearest", canFail ? messages.showFailure : messages.example),
    renderControl("undo", messages.undo, isStart),
    renderControl("again", messages.startOver, isStart),
    renderControl("link", messages.copyLink),
  ];
}

/** Renders a button. A disabled button uses `aria-disabled`, so that it can keep the focus. */
export function renderControl(command: string, label: string, isDisabled = false): Markup {
  const attributes = {
    type: "button",
    "data-does": command,
    "aria-disabled": isDisabled && "true",
  };
  return element("button", attributes, label);
}
