import type { Markup } from "@receipts/markup/markup.ts";
import { type RenderMode, renderBoard } from "./board.ts";
import { renderControls, renderYourTurn } from "./controls.ts";
import { renderLog } from "./log.ts";
import { renderOverview } from "./overview.ts";
import type { PlayerState } from "./race-view.ts";
import { renderHeadline, renderRaceStatus } from "./status-text.ts";

/**
 * The parts of the player that change during a race, in page order. `fact` is the headline, `says` is the status line,
 * and `ways` is the overview of all interleavings. `panel` is empty unless the view has one.
 */
export const racePartNames = ["fact", "board", "panel", "says", "controls", "ways", "log"] as const;

export type RacePart = (typeof racePartNames)[number];

export function renderRacePart(part: RacePart, playerState: PlayerState, mode: RenderMode): Markup {
  const panel = playerState.view.getPanel?.(playerState);
  switch (part) {
    case "fact":
      return renderHeadline(playerState);
    case "board":
      return mode === "interactive" && playerState.next.length === 0
        ? renderBoard(playerState, mode, renderYourTurn(playerState))
        : renderBoard(playerState, mode);
    case "panel":
      return panel?.markup;
    case "says":
      return renderRaceStatus(playerState, panel?.explanation);
    case "controls":
      return renderControls(playerState);
    case "ways":
      return renderOverview(playerState, mode);
    case "log":
      return renderLog(playerState);
  }
}
