import type { SourceFile } from "../bosatsu/tree/source.ts";
import type { Rules } from "./rules/rules.ts";

/** An input file. `rules` is set when `text` was generated from JSON rules. */
export type InputFile = SourceFile & { readonly rules?: Rules | undefined };
