import type { ConsumeProblem } from "./consume.ts";

/** Why an event is not in the ledger yet. */
export type ParkReason =
  | ConsumeProblem
  /** An earlier event with the same subject is not in the ledger yet, and later events must not overtake it. */
  | {
      readonly code: "waits_behind";
      readonly event: string;
      /** Whether the earlier event is parked. Otherwise it is still being retried. */
      readonly parked: boolean;
    };
