import type { InterleavingStep } from "@receipts/formats/solver/interleaving.ts";
import type { ScenarioDatabase } from "@receipts/formats/solver/scenario.ts";
import type { ExecutedOnOne } from "evenly/schedules/one-connection.ts";
import type { DatabaseProtocol } from "../islands/database/messages.ts";

/** Asks the database to run a schedule that needs only one connection. */
export type ScheduleCall = {
  readonly tag: "take";
  readonly database: ScenarioDatabase;
  readonly steps: readonly InterleavingStep[];
};

export type ScheduleAnswers = { readonly take: ExecutedOnOne };

export type ScheduleProtocol = DatabaseProtocol<ScheduleCall, ScheduleAnswers>;
