// These limits are in their own module so that the command table can use them without loading the solvers.

/** The default size of the largest group of operations whose orders `admit` searches. */
export const searchBoundDefault = 8;

/** The largest allowed search bound. The search builds a table of 2^n states, which is still small at this size. */
export const searchBoundMax = 20;

/** The default maximum number of steps that `interleave` explores. */
export const boundDefault = 1_000_000;
