import type { Source } from "../bosatsu/tree/source.ts";

/**
 * An input file. `sha256` is the digest of the original bytes, and is set only when `text` was decoded or generated
 * from them.
 */
export type InputFile = Source & { readonly sha256?: string | undefined };
