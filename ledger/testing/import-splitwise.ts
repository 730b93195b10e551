import type { EventsFile } from "@receipts/formats/ledger/events.ts";
import { type Result, success } from "@receipts/formats/result.ts";
import { sha256Hex } from "@receipts/formats/text/digest.ts";
import { exportToEvents } from "../import-export/export-to-events.ts";
import type { ImportProblem } from "../import-export/import-problem.ts";
import { readExport } from "../import-export/read-export.ts";

/** Turns the text of an export into the events of a new group, with the same steps as `evenly import`. */
export async function importSplitwise(
  text: string,
  groupName: string,
): Promise<Result<EventsFile, ImportProblem>> {
  const parsed = readExport(text);
  if (!parsed.ok) return parsed;
  const converted = exportToEvents(parsed.value, groupName, await sha256Hex(text));
  return converted.ok ? success(converted.value.events) : converted;
}
