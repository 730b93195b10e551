import type { CallOptions } from "../widget/worker-client.ts";
import type { DatabaseStage } from "./messages.ts";

/** The download fails after this long without a byte. */
const stallTimeoutMs = 30_000;

/** Starting takes a second or two; a slow phone may need many times that. */
const startTimeoutMs = 60_000;

/** Lets the caller follow and cancel the opening of a database. */
export type OpenDatabaseOptions = {
  readonly onStage: (stage: DatabaseStage) => void;
  readonly stopped: AbortSignal;
};

/** Returns the progress callback and the timeouts for opening a database. */
export function toOpenCallOptions({ onStage }: OpenDatabaseOptions): CallOptions<DatabaseStage> {
  return {
    onStage,
    idleTimeoutMs: (lastStage) => (isLoading(lastStage) ? stallTimeoutMs : startTimeoutMs),
  };
}

/** Returns whether the download is unfinished. */
export function isLoading(stage: DatabaseStage | undefined): boolean {
  return stage === undefined || stage.tag === "loading";
}
