import { type Choices, turnsOf } from "../../views/race/orders.ts";
import { type RacePart, racePart, racePartNames } from "../../views/race/race-parts.ts";
import {
  clearestOrder,
  levelAt,
  type Moment,
  momentOf,
  type RaceState,
  type ShownRace,
} from "../../views/race/shown-race.ts";
import { shareLink } from "../editing/share-link.ts";
import { pageLanguage, partOf } from "../widget/define.ts";
import { fill } from "../widget/elements.ts";
import { decodeRaceLink, encodeRaceLink } from "./race-link.ts";
import { type Scene, scenesOf } from "./scenes.ts";

export type RacePlayer = {
  /** Does what a control says: `go 1`, `undo`, `again`, `level 2`, `order 7`, … */
  readonly act: (what: string) => void;
};

/** The pause between turns during playback. */
const stepMilliseconds = 420;

/** Fetches the recorded answers and makes the rendered race playable. Rejects if the fetch fails. */
export async function playRace(host: HTMLElement): Promise<RacePlayer> {
  const scenes = await scenesOf(host, pageLanguage);
  const first = scenes.find(({ radio }) => radio.defaultChecked) ?? scenes[0];
  if (first === undefined) throw new Error("a race without a level");
  let { shown, run } = first;
  let state: RaceState = {
    level: first.level,
    choices: [],
    tried: new Set(),
    isRevealed: false,
  };
  let timer: ReturnType<typeof setTimeout> | undefined;

  const show = (next: Partial<RaceState>): void => {
    state = withTried(shown, { ...state, ...next });
    draw(host, momentOf(shown, state));
  };
  const status = partOf(host, "[data-part=says]");
  const choose = (scene: Scene | undefined): void => {
    if (scene === undefined) return;
    scene.radio.checked = true;
    ({ shown, run } = scene);
    show({ level: scene.level, choices: [], tried: new Set() });
  };
  /** Shows the first `taken` turns at once, then plays the rest one by one. */
  const takeAll = (choices: Choices, taken: number): void => {
    show({ choices: choices.slice(0, taken) });
    if (taken < choices.length) {
      timer = setTimeout(() => takeAll(choices, taken + 1), stepMilliseconds);
    }
  };
  const follow = (): void => {
    const read = decodeRaceLink(location.hash.slice(1));
    if (read.tag === "none") return;
    const link = read.tag === "link" ? read.link : undefined;
    const scene = scenes.find(
      (it) => it.run === link?.run && levelAt(it.shown.race, it.level).level === link.level,
    );
    if (!link || !scene || !canTake(scene.shown, scene.level, link.choices)) {
      fill(status, shown.words.badLink);
      return;
    }
    choose(scene);
    show({ choices: link.choices });
    host.scrollIntoView({ block: "start" });
  };
  const share = async (): Promise<void> => {
    const { level } = levelAt(shown.race, state.level);
    const fragment = encodeRaceLink({ run, level, choices: state.choices });
    fill(status, await shareLink(fragment));
  };

  const acts: Readonly<Record<string, (value: string) => void>> = {
    go: (who) => {
      const choices = [...state.choices, Number(who)];
      // Ignore a transaction that cannot move. Its button says why.
      if (canTake(shown, state.level, choices)) show({ choices });
    },
    undo: () => show({ choices: state.choices.slice(0, -1) }),
    again: () => show({ choices: [] }),
    level: (at) => choose(scenes[Number(at)]),
    order: (number) => show({ choices: momentOf(shown, state).orders.orderAt(BigInt(number)) }),
    clearest: () => {
      const choices = clearestOrder(shown, state.level);
      const isStill = matchMedia("(prefers-reduced-motion: reduce)").matches;
      takeAll(choices, isStill ? choices.length : 0);
    },
    reveal: () => show({ isRevealed: true }),
    link: () => void share(),
    follow,
  };
  return {
    act: (what) => {
      clearTimeout(timer);
      const [does = "", value = ""] = what.split(" ");
      acts[does]?.(value);
    },
  };
}

function canTake({ race }: ShownRace, level: number, choices: Choices): boolean {
  return turnsOf(race, levelAt(race, level).start, choices) !== undefined;
}

/** Adds the current order to the tried ones if it is complete. */
function withTried(shown: ShownRace, state: RaceState): RaceState {
  const { next, orders } = momentOf(shown, state);
  if (next.length > 0) return state;
  return { ...state, tried: new Set([...state.tried, orders.firstWith(state.choices)]) };
}

/** Redraws the parts, and keeps the focus on the same control. */
function draw(host: HTMLElement, moment: Moment): void {
  const focused = host.contains(document.activeElement) ? document.activeElement : null;
  const does = focused instanceof HTMLElement ? focused.dataset["does"] : undefined;
  for (const part of racePartNames) drawPart(host, part, moment);
  if (does !== undefined && focused?.isConnected === false) {
    host.querySelector<HTMLElement>(`:is(button, input)[data-does="${does}"]`)?.focus();
  }
}

function drawPart(host: HTMLElement, part: RacePart, moment: Moment): void {
  const place = partOf(host, `[data-part=${part}]`);
  // Replacing a slider would interrupt a drag.
  const slider = place.querySelector("input[type=range]");
  if (slider === null || slider !== document.activeElement)
    fill(place, racePart(part, moment, "played"));
}
