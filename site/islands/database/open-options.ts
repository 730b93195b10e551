import type { CallOptions } from "../widget/worker-client.ts";
import type { DatabaseStage } from "./messages.ts";

/** The download fails if no data arrives for this long. */
const stallTimeoutMs = 30_000;

/** Starting the database takes a second or two, but a slow phone may need many times that. */
const startTimeoutMs = 60_000;

/** Lets the caller follow and cancel the opening of a database. */
export type OpenDatabaseOptions = {
  readonly onStage: (stage: DatabaseStage) => void;
  readonly signal: AbortSignal;
};

/** Returns the progress callback and the timeouts for opening a database. */
export function toOpenCallOptions({ onStage }: OpenDatabaseOptions): CallOptions<DatabaseStage> {
  return {
    onStage,
    idleTimeoutMs: (lastStage) => (isLoading(lastStage) ? stallTimeoutMs : startTimeoutMs),
  };
}

/** Returns whether the database files are still being downloaded. */
export function isLoading(stage: DatabaseStage | undefined): boolean {
  return stage === undefined || stage.tag === "loading";
}
