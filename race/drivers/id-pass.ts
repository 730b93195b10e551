// A call can get its transaction ID first, and a row lock second. The ID pass tries this after a level has passed.

import { idPassReason } from "../common/undecided.ts";
import { unpausedKey } from "../search/overtaking.ts";
import {
  describeSplitPass,
  exploreSplitSteps,
  type LatePassInput,
  type LatePassResult,
} from "./late-pass.ts";

const situation = "a call with a later transaction ID takes a row first";

const advice =
  'A statement can get its transaction ID before it locks its row, so on a busy server a transaction with a later ID can take the row first. If you order by transaction ID, call pg_advisory_xact_lock before each transaction\'s first write, or order by position (see "Transaction IDs" in the manual).';

const unpaused =
  "a text that begins its own transaction cannot be paused. If you order by transaction ID, send begin as a query of its own.";

/** Runs the ID pass of a level, if a call that reads its transaction ID has waited for a row. */
export async function runIdPass(input: LatePassInput): Promise<LatePassResult> {
  const { overtakable = new Set() } = input.explored;
  if (overtakable.size === 0 || input.backend.dbState.mode.preemptionsMax === 0)
    return { notes: [] };
  const found = await exploreSplitSteps(input, { splitsId: true, overtakable }, idPassReason);
  if (found.failure) return { failure: found.failure, notes: [advice] };
  const obstacles = [...found.obstacles, ...(overtakable.has(unpausedKey) ? [unpaused] : [])];
  return { notes: describeSplitPass({ ...found, obstacles }, situation, "id_pass") };
}
