import type { Source } from "../bosatsu/tree/source.ts";

/** An input file. `sha256` is set when `text` was decoded or generated from other bytes. */
export type InputFile = Source & { readonly sha256?: string | undefined };
