import type { Markup } from "../../markup/markup.ts";
import { type RenderMode, renderBoard } from "./board.ts";
import { renderControls } from "./controls.ts";
import { renderLog } from "./log.ts";
import { renderOverview } from "./overview.ts";
import type { PlayerState } from "./race-view.ts";
import { renderHeadline, renderRaceStatus } from "./status-text.ts";

/**
 * The parts of the player that change during a race, in page order. `fact` is the headline, `says` is the status line,
 * and `ways` is the overview of all interleavings.
 */
export const racePartNames = ["fact", "board", "says", "controls", "ways", "log"] as const;

export type RacePart = (typeof racePartNames)[number];

export function renderRacePart(part: RacePart, playerState: PlayerState, mode: RenderMode): Markup {
  switch (part) {
    case "fact":
      return renderHeadline(playerState, mode);
    case "board":
      return renderBoard(playerState, mode);
    case "says":
      return renderRaceStatus(playerState);
    case "controls":
      return renderControls(playerState);
    case "ways":
      return renderOverview(playerState, mode);
    case "log":
      return renderLog(playerState);
  }
}
