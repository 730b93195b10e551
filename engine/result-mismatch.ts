/** A result differs from the accepted one, or from a built page. The message names the difference and the fix. */
export class ResultMismatchError extends Error {}
