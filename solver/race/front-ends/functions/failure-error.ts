/** Returns the error that fails a test. It has no stack trace, which would only distract from the message. */
export function createFailureError(message: string): Error {
  return Object.assign(new Error(message), { stack: `Error: ${message}` });
}
