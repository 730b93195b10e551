/**
 * The stored name of the default rule, serializability. A serial order runs the calls one after another, without
 * overlap.
 */
export const serialRule = "it ends as if one had gone after the other";

/** The name of an extra rule that is added to a result when a call fails only under concurrency. */
export const errorRule = "no error occurs that no serial order produces";
