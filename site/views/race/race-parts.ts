import type { Markup } from "@receipts/astro/views/markup.ts";
import { type RenderMode, renderBoard } from "./board.ts";
import { renderControls, renderYourTurn } from "./controls.ts";
import { renderLog } from "./log.ts";
import { renderOutboxPanel } from "./outbox/outbox-panel.ts";
import { getOutboxScene } from "./outbox/outbox-scene.ts";
import { explainOutbox } from "./outbox/outbox-text.ts";
import { renderOverview } from "./overview.ts";
import type { PlayerState } from "./race-view.ts";
import { renderHeadline, renderRaceStatus } from "./status-text.ts";

/**
 * The parts of the player that change during a race, in page order. `fact` is the headline, `says` is the status line,
 * and `ways` is the overview of all interleavings. `outbox` is empty for a race without that panel.
 */
export const racePartNames = [
  "fact",
  "board",
  "outbox",
  "says",
  "controls",
  "ways",
  "log",
] as const;

export type RacePart = (typeof racePartNames)[number];

export function renderRacePart(part: RacePart, playerState: PlayerState, mode: RenderMode): Markup {
  const outbox = getOutboxScene(playerState);
  switch (part) {
    case "fact":
      return renderHeadline(playerState);
    case "board":
      return mode === "interactive" && playerState.next.length === 0
        ? renderBoard(playerState, mode, renderYourTurn(playerState))
        : renderBoard(playerState, mode);
    case "outbox":
      return outbox && renderOutboxPanel(outbox);
    case "says":
      return renderRaceStatus(
        playerState,
        outbox && explainOutbox(outbox, playerState.view.messages.sentenceSeparator),
      );
    case "controls":
      return renderControls(playerState);
    case "ways":
      return renderOverview(playerState, mode);
    case "log":
      return renderLog(playerState);
  }
}
