import type { CallOptions } from "../widget/ask-worker.ts";
import type { Stage } from "./messages.ts";

/** The download fails after this long without a byte. */
const stallMaxMs = 30_000;

/** Starting takes a second or two; a slow phone may need many times that. */
const startMaxMs = 60_000;

/** Lets the caller follow and cancel the opening of a database. */
export type Opening = {
  readonly onStage: (stage: Stage) => void;
  readonly stopped: AbortSignal;
};

/** Returns the progress callback and the timeouts for opening a database. */
export function openingOptions({ onStage }: Opening): CallOptions<Stage> {
  return { onStage, silenceMilliseconds: (since) => (isLoading(since) ? stallMaxMs : startMaxMs) };
}

/** Returns whether the download is unfinished. */
export function isLoading(stage: Stage | undefined): boolean {
  return stage === undefined || stage.tag === "loading";
}
