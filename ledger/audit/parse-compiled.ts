import { type Event, eventSchema } from "@receipts/formats/ledger/events.ts";
import * as z from "zod";
import { parseEventPayload } from "../delivery/parse-row.ts";

let compiledSchema: typeof eventSchema | undefined;

/** Works like `parseEventPayload`, but compiles the schema on first use, which pays off only for many events. */
export function parseCompiled(payload: string): Event | undefined {
  // Web pages set `jitless` because their content security policy forbids generated code, but `compile` ignores it.
  compiledSchema ??= z.config().jitless ? eventSchema : z.compile(eventSchema);
  return parseEventPayload(payload, compiledSchema);
}
