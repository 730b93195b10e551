/** Thrown when evaluation exceeds a limit on size, depth or steps, is cancelled, or reaches a `todo`. */
export class EvaluationLimit extends Error {
  override readonly name = "EvaluationLimit";
}

/** Returns whether an error is a stack overflow. Firefox throws `InternalError` for that. */
export function isStackOverflow(thrown: unknown): boolean {
  if (!(thrown instanceof Error)) return false;
  if (thrown instanceof RangeError) return /call stack/i.test(thrown.message);
  return thrown.name === "InternalError" && /recursion/i.test(thrown.message);
}

/**
 * Turns JavaScript's error for an oversized value into `EvaluationLimit`, and returns other errors
 * unchanged.
 */
export function toLimitError(thrown: unknown): unknown {
  if (!(thrown instanceof RangeError) || isStackOverflow(thrown)) return thrown;
  return new EvaluationLimit(`a number, string or list became too large: ${thrown.message}`, {
    cause: thrown,
  });
}
