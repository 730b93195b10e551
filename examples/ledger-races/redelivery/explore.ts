import {
  type RedeliveryAction,
  type RedeliverySender,
  type RedeliveryState,
  redeliveryActions,
} from "@receipts/formats/site/redelivery.ts";
import type { PlayTrip } from "./trips.ts";

/** Every early copy is another pending row, so without this limit the states would never end. */
const sendsMax = 2;

/** Executes every action in every state that a sender can reach. */
export async function exploreStates(
  play: PlayTrip,
  sender: RedeliverySender,
): Promise<readonly RedeliveryState[]> {
  const states: RedeliveryState[] = [];
  const indexes = new Map<string, number>();
  const visit = async (path: readonly RedeliveryAction[]): Promise<number> => {
    const ledger = await play(sender, path);
    const count = (action: RedeliveryAction) => path.filter((each) => each === action).length;
    const key = JSON.stringify([count("bill"), count("correction"), ledger]);
    const known = indexes.get(key);
    if (known !== undefined) return known;
    const next: RedeliveryState["next"] = {};
    const index = states.push({ ...ledger, next }) - 1;
    indexes.set(key, index);
    const isPossible = {
      bill: count("bill") < sendsMax,
      correction: count("correction") < sendsMax,
      wait: ledger.waiting > 0,
      retry: ledger.parked > 0,
    };
    for (const action of redeliveryActions.filter((each) => isPossible[each]))
      next[action] = await visit([...path, action]);
    return index;
  };
  await visit([]);
  return states;
}
