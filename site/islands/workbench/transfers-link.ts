import type { Transfer } from "../../views/escrow/decide.ts";
import { encodeFragment } from "./fragment.ts";
import { formatBatch } from "./generate-batch.ts";
import { defaultSearchBound } from "./settings.ts";

/** Returns the URL fragment that makes the workbench decide these transfers under the published rules. */
export function encodeTransfers(transfers: readonly Transfer[]): Promise<string | undefined> {
  return encodeFragment({
    settings: { generatorParams: undefined, parity: false, searchBound: defaultSearchBound },
    edit: undefined,
    texts: new Map([["batch", formatBatch(transfers)]]),
  });
}
