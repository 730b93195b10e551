import type { Choices } from "../../views/race/orders.ts";
import { racePart, racePartNames } from "../../views/race/race-parts.ts";
import { clearestOrder, levelAt } from "../../views/race/shown-race.ts";
import { shareLink } from "../editing/share-link.ts";
import { pageLanguage, partOf } from "../widget/define.ts";
import { fill } from "../widget/elements.ts";
import { type Acts, canTake, perform, playerIn } from "./player.ts";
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
  const player = playerIn(host, first, (moment) =>
    racePartNames.map((part) => [part, racePart(part, moment, "played")]),
  );
  let current = first;
  let timer: ReturnType<typeof setTimeout> | undefined;

  const status = partOf(host, "[data-part=says]");
  const choose = (scene: Scene | undefined, choices?: Choices): void => {
    if (scene === undefined) return;
    scene.radio.checked = true;
    current = scene;
    player.open(scene.shown, scene.level, choices);
  };
  /** Shows the first `taken` turns at once, then plays the rest one by one. */
  const takeAll = (choices: Choices, taken: number): void => {
    player.show({ choices: choices.slice(0, taken) });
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
      fill(status, current.shown.words.badLink);
      return;
    }
    choose(scene, link.choices);
    host.scrollIntoView({ block: "start" });
  };
  const share = async (): Promise<void> => {
    const { level } = levelAt(current.shown.race, current.level);
    const { choices } = player.now().state;
    fill(status, await shareLink(encodeRaceLink({ run: current.run, level, choices })));
  };

  const acts: Acts = {
    ...player.acts,
    level: (at) => choose(scenes[Number(at)]),
    clearest: () => {
      const choices = clearestOrder(current.shown, current.level);
      const isStill = matchMedia("(prefers-reduced-motion: reduce)").matches;
      takeAll(choices, isStill ? choices.length : 0);
    },
    link: () => void share(),
    follow,
  };
  return {
    act: (what) => {
      clearTimeout(timer);
      perform(acts, what);
    },
  };
}
