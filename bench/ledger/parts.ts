import type { Part } from "../harness/part.ts";
import { addingPart } from "./adding.ts";
import { appendingPart } from "./appending.ts";
import { auditingPart } from "./auditing.ts";
import { handingPart } from "./handing.ts";
import { relayingPart } from "./relaying.ts";

/** What the ledger costs on a server with durable commits. Each part but the last starts a new server. */
export const parts: readonly Part[] = [
  appendingPart,
  handingPart,
  relayingPart,
  auditingPart,
  addingPart,
];
