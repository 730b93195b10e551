// They stand apart from the engines, so that the table of commands names them and loads no engine.

/** The default for the most operations that are searched together. */
export const searchBoundDefault = 8;

/** The search makes a table of 2^n states: one of this size is still small, and a larger bound is refused. */
export const searchBoundMax = 20;

/** The default for the most steps that are explored. */
export const boundDefault = 1_000_000;
