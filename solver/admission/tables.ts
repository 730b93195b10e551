import { compactText } from "@receipts/formats/solver/compact.ts";
import { savedText } from "@receipts/formats/tables/saved-text.ts";
import { sha256Hex } from "@receipts/formats/text/digest.ts";
import { programsOf } from "../declared/program-of.ts";
import { otherReader } from "./batch/other-batches.ts";
import { givenStates } from "./state/given-state.ts";

/**
 * Support for tables, states and compact results. Pages need none of it, so callers of `admit` pass `() =>
 * import("./tables.ts")` when they do.
 */
export const tables = { compactText, givenStates, otherReader, programsOf, savedText, sha256Hex };

export type Tables = typeof tables;
