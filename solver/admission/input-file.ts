import type { Source } from "../bosatsu/tree/source.ts";
import type { Rules } from "./rules/rules.ts";

/**
 * An input file. `sha256` is the digest of the original bytes, and is set only when `text` was decoded or generated
 * from them. `rules` is set when `text` was generated from JSON rules.
 */
export type InputFile = Source & {
  readonly sha256?: string | undefined;
  readonly rules?: Rules | undefined;
};
