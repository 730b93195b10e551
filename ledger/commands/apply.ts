import { encodeApplications } from "@receipts/formats/ledger/application.ts";
import { applicationsOf, applicationsText } from "../report/texts.ts";
import { applied, readEvents, withLedgerTo } from "./open-ledger.ts";
import type { LocationFlags } from "./open-place.ts";
import type { OutputOptions } from "./output.ts";
import { bookIfAsked, deliverReport } from "./output.ts";
import type { World } from "./world.ts";

/** `evenly apply EVENTS.json`: 0 when every event stands in the ledger, 1 otherwise. */
export async function applyCommand(
  world: World,
  { file, ...options }: LocationFlags & OutputOptions & { readonly file: string },
): Promise<number> {
  const events = readEvents(world, file);
  const wantsJson = options.format === "json" || options.result !== undefined;
  const { all, ...report } = await withLedgerTo("make", world, options, async (database) => {
    const applications = applicationsOf(await applied(world, database, events));
    return {
      all: applications.events,
      text: applicationsText(applications),
      json: wantsJson ? encodeApplications(applications) : "",
      ...(await bookIfAsked(database, options)),
    };
  });
  deliverReport(world, report, options);
  return all.every(({ outcome }) => outcome === "applied") ? 0 : 1;
}
