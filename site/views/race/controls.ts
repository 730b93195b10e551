import { element, type Markup } from "../../markup/markup.ts";
import { leftAt, type Moment } from "./shown-race.ts";

/** Renders the buttons below the board. */
export function controlsOf({ shown, state, start }: Moment): Markup {
  const { words } = shown;
  const canFail = leftAt(shown, start).broken > 0n;
  const isStart = state.choices.length === 0;
  return [
    control("clearest", canFail ? words.clearest : words.example),
    control("undo", words.undo, isStart),
    control("again", words.again, isStart),
    control("link", words.link),
  ];
}

/** Renders a button. `aria-disabled` lets a disabled one keep the focus. */
export function control(does: string, label: string, isOff = false): Markup {
  const attributes = { type: "button", "data-does": does, "aria-disabled": isOff && "true" };
  return element("button", attributes, label);
}
