import type { Transfer } from "../../views/escrow/decide.ts";
import { encodeFragment } from "./fragment.ts";
import { formatBatch } from "./generate-batch.ts";
import { sampleState } from "./presets.ts";

/** Returns the URL fragment that makes the workbench decide these transfers under the published rules. */
export async function encodeTransfers(transfers: readonly Transfer[]): Promise<string> {
  const texts = new Map([["batch", formatBatch(transfers)]] as const);
  return (await encodeFragment({ ...sampleState, texts })).text;
}
