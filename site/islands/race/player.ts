import type { Markup } from "../../markup/markup.ts";
import { type Choices, turnsOf } from "../../views/race/orders.ts";
import {
  levelAt,
  type Moment,
  momentOf,
  type RaceState,
  type ShownRace,
} from "../../views/race/shown-race.ts";
import { partOf } from "../widget/define.ts";
import { fill } from "../widget/elements.ts";

/** The handlers of controls, by the first word of `data-does`. The second word is the argument. */
export type Acts = Readonly<Record<string, (value: string) => void>>;

/** The state of a race in a page. The site and the report of `yichus race` each add their own controls. */
export type Player = {
  readonly now: () => Moment;
  readonly show: (next: Partial<RaceState>) => void;
  /** Switches to a level, and forgets the orders that were tried. */
  readonly open: (shown: ShownRace, level: number, choices?: Choices) => void;
  readonly acts: Acts;
};

/** Renders the content of each `data-part` element. */
export type Parts = (moment: Moment) => readonly (readonly [name: string, content: Markup])[];

/** Creates a player that redraws the parts of `host` after each change. */
export function playerIn(
  host: HTMLElement,
  first: { readonly shown: ShownRace; readonly level: number },
  parts: Parts,
): Player {
  let { shown } = first;
  let state: RaceState = { level: first.level, choices: [], tried: new Set(), isRevealed: false };
  const now = (): Moment => momentOf(shown, state);
  const show = (next: Partial<RaceState>): void => {
    state = withTried(shown, { ...state, ...next });
    draw(host, parts(now()));
  };
  return {
    now,
    show,
    open: (race, level, choices = []) => {
      shown = race;
      show({ level, choices, tried: new Set() });
    },
    acts: {
      go: (who) => {
        const choices = [...state.choices, Number(who)];
        // Ignore a transaction that cannot move. Its button says why.
        if (canTake(shown, state.level, choices)) show({ choices });
      },
      undo: () => show({ choices: state.choices.slice(0, -1) }),
      again: () => show({ choices: [] }),
      order: (number) => show({ choices: now().orders.orderAt(BigInt(number)) }),
      reveal: () => show({ isRevealed: true }),
    },
  };
}

/** Does what a control says: `go 1`, `undo`, `again`, `level 2`, `order 7`, … */
export function perform(acts: Acts, what: string): void {
  const [does = "", value = ""] = what.split(" ");
  acts[does]?.(value);
}

export function canTake({ race }: ShownRace, level: number, choices: Choices): boolean {
  return turnsOf(race, levelAt(race, level).start, choices) !== undefined;
}

/** Adds the current order to the tried ones if it is complete. */
function withTried(shown: ShownRace, state: RaceState): RaceState {
  const { next, orders } = momentOf(shown, state);
  if (next.length > 0) return state;
  return { ...state, tried: new Set([...state.tried, orders.firstWith(state.choices)]) };
}

/** Redraws the parts, and keeps the focus on the same control. */
function draw(host: HTMLElement, parts: ReturnType<Parts>): void {
  const focused = host.contains(document.activeElement) ? document.activeElement : null;
  const does = focused instanceof HTMLElement ? focused.dataset["does"] : undefined;
  for (const [name, content] of parts) {
    const place = partOf(host, `[data-part=${name}]`);
    // Replacing a slider would interrupt a drag.
    const slider = place.querySelector("input[type=range]");
    if (slider === null || slider !== document.activeElement) fill(place, content);
  }
  if (does !== undefined && focused?.isConnected === false) {
    host.querySelector<HTMLElement>(`:is(button, input)[data-does="${does}"]`)?.focus();
  }
}
