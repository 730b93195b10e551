import type {
  Redelivery,
  RedeliveryAction,
  RedeliverySender,
  RedeliveryState,
} from "@receipts/formats/site/redelivery.ts";

/** The state of each sender's ledger. The same actions are possible in both. */
export type Ledgers = Readonly<Record<RedeliverySender, RedeliveryState>>;

export type Step = {
  readonly action: RedeliveryAction;
  readonly before: Ledgers;
  readonly after: Ledgers;
};

export type Attempt = { readonly steps: readonly Step[]; readonly ledgers: Ledgers };

/** Follows the recorded states. Skips an impossible action, and the repetition of one that changed nothing. */
export function playActions({ states }: Redelivery, actions: readonly RedeliveryAction[]): Attempt {
  const findLedgers = (first = -1, second = -1): Ledgers | undefined => {
    const [sameId, newId] = [states.sameId[first], states.newId[second]];
    return sameId && newId && { sameId, newId };
  };
  let ledgers = findLedgers(0, 0);
  if (ledgers === undefined) throw new Error("the redelivery has no states");
  const steps: Step[] = [];
  for (const action of actions) {
    const after = findLedgers(ledgers.sameId.next[action], ledgers.newId.next[action]);
    if (after === undefined || (after.sameId === ledgers.sameId && steps.at(-1)?.action === action))
      continue;
    steps.push({ action, before: ledgers, after });
    ledgers = after;
  }
  return { steps, ledgers };
}

/** Returns why a step appended no journal. */
export function getReason({ action, before, after }: Step, sender: RedeliverySender) {
  if (after[sender].waiting > before[sender].waiting) return "waiting";
  if (after[sender].parked > before[sender].parked) return "parked";
  return action === "retry" && after[sender].parked === before[sender].parked
    ? "stillParked"
    : "known";
}

export function getVerdict({ sameId, newId }: Ledgers) {
  if (sameId.balance !== newId.balance) return "twice";
  if (sameId.waiting > 0) return "waiting";
  if (sameId.parked > 0) return "parked";
  return sameId.journals.length > 0 ? "once" : "empty";
}
