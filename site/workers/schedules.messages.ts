import type { InterleavingStep } from "@receipts/formats/solver/interleaving.ts";
import type { ScenarioDatabase } from "@receipts/formats/solver/scenario.ts";
import type { SingleConnectionExecution } from "evenly/schedules/single-connection.ts";
import type { DatabaseProtocol } from "../islands/database/messages.ts";

/** Asks the database to run a schedule that needs only one connection. */
export type ScheduleCall = {
  readonly tag: "execute";
  readonly database: ScenarioDatabase;
  readonly steps: readonly InterleavingStep[];
};

export type ScheduleResponses = { readonly execute: SingleConnectionExecution };

export type ScheduleProtocol = DatabaseProtocol<ScheduleCall, ScheduleResponses>;
