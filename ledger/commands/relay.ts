import { CannotRun } from "@receipts/command-line/world.ts";
import type { RelayReport } from "@receipts/formats/ledger/relay.ts";
import { encodeRelay } from "@receipts/formats/ledger/relay.ts";
import { checkIds, rebase } from "../delivery/outbox.ts";
import { relayRound } from "../delivery/relay.ts";
import { foreignWords, relayText } from "../report/relay-text.ts";
import type { Database } from "../store/database.ts";
import { withLedgerTo } from "./open-ledger.ts";
import type { LocationFlags } from "./open-place.ts";
import type { OutputOptions } from "./output.ts";
import { deliverReport, requirePlace } from "./output.ts";
import type { World } from "./world.ts";

type RelayOptions = LocationFlags &
  OutputOptions & { readonly follow: boolean; readonly every: number; readonly batch: number };

/**
 * `evenly relay`: hands over what the outbox has, and with `--follow` what comes later, too. Status 1
 * when something was parked: a person has to look.
 */
export async function relayCommand(world: World, options: RelayOptions): Promise<number> {
  const place = requirePlace(world, options);
  const report = await withLedgerTo("make", world, place, async (database) => {
    const checked = await checkIds(database);
    if (!checked.ok) throw new CannotRun(foreignWords(checked.problem));
    return relayAll(world, database, options);
  });
  deliverReport(world, { text: relayText(report), json: encodeRelay(report) }, options);
  return report.parked === 0 ? 0 : 1;
}

async function relayAll(
  world: World,
  database: Database,
  { follow, every, batch }: RelayOptions,
): Promise<RelayReport> {
  let sum = { read: 0, applied: 0, known: 0, waiting: 0, parked: 0 };
  for (;;) {
    const round = await relayRound(database, { stamps: world.stamps, size: batch });
    sum = {
      read: sum.read + round.read,
      applied: sum.applied + round.applied,
      known: sum.known + round.known,
      waiting: round.waiting,
      parked: sum.parked + round.parked,
    };
    world.progress(`delivered ${sum.read} events`);
    if (round.read === batch) continue;
    if (!follow || !(await world.pause(every))) return { schema: "evenly.relay/1", ...sum };
  }
}

/** `evenly relay rebase`, as the owner. */
export async function rebaseCommand(world: World, options: LocationFlags): Promise<number> {
  const place = requirePlace(world, options);
  const epoch = await withLedgerTo("change", world, place, (database) =>
    rebase(database, "rebased onto the transaction ids of this cluster"),
  );
  world.out(`the outbox is in epoch ${epoch}: the next relay run delivers the pending events\n`);
  return 0;
}
