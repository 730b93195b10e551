import type { SingleConnection } from "evenly/schedules/single-connection.ts";
import { openSingleConnection } from "evenly/schedules/single-connection.ts";
import { serveDatabase } from "./database/serve-database.ts";
import type { ScheduleCall, ScheduleResponses } from "./schedules.messages.ts";

// Runs PostgreSQL in a browser worker, and executes the steps of schedules on it.

serveDatabase<SingleConnection, ScheduleCall, ScheduleResponses["execute"]>({
  open: (from, onStage) => openSingleConnection({ from, progress: (tag) => onStage({ tag }) }),
  handleCall: ({ execute }, { database, steps }) => execute(database, steps),
});
