/**
 * Our programs that a run may use. The registry's packages of these names are not ours, so a published copy carries the
 * archives from which its project installed them.
 */
export const publishedTools = ["yichus", "evenly"] as const;
