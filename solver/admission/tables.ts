import { streamCompactJson } from "@receipts/formats/solver/compact.ts";
import { decodeText } from "@receipts/formats/tables/decode-text.ts";
import { sha256Hex } from "@receipts/formats/text/digest.ts";
import { convertRuleSources } from "../declared/convert-rules.ts";
import { createBatchReader } from "./batch/batch-formats.ts";
import { createStateIo } from "./state/state-io.ts";

/**
 * Support for tables, states and compact results. Pages need none of it, so callers of `admit` pass `() =>
 * import("./tables.ts")` when they do.
 */
export const tables = {
  compactText: streamCompactJson,
  givenStates: createStateIo,
  otherReader: createBatchReader,
  programsOf: convertRuleSources,
  savedText: decodeText,
  sha256Hex,
};

export type TableSupport = typeof tables;
