import type { ExecutedSchedules } from "@receipts/formats/ledger/executed-schedules.ts";
import type {
  InterleavingResult,
  InterleavingSchedule,
} from "@receipts/formats/solver/interleaving.ts";
import type { ScenarioDatabase } from "@receipts/formats/solver/scenario.ts";
import type { HandlerLocation } from "../../views/schedule.ts";

/** A rendered schedule, with everything needed to run it on a database. */
export type RunnableSchedule = {
  /** The id of the figure element that shows the schedule. */
  readonly figure: string;
  readonly interleaving: InterleavingResult;
  readonly schedule: InterleavingSchedule;
  readonly database: ScenarioDatabase;
  /** The server's execution of the schedule, if a run recorded one. */
  readonly executed: ExecutedSchedules | undefined;
  readonly handlers: Readonly<Record<string, HandlerLocation>>;
};
