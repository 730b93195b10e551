/**
 * The cause of an `AdmissionError`:
 *
 * - `setup`: the sources, the options or the table cannot be used.
 * - `operation`: the operation is malformed, or the table rejected it or has no usable row for it.
 * - `queue full`, `closed`: the operation was not queued.
 * - `database`: the server failed or could not be reached.
 * - `unknown outcome`: the connection was lost during COMMIT. Only in this case may something have been written.
 */
export type AdmissionErrorCode =
  | "setup"
  | "operation"
  | "queue full"
  | "closed"
  | "database"
  | "unknown outcome";

/** The error for an operation that received no verdict. Submitting the same operation again is always safe. */
export class AdmissionError extends Error {
  override readonly name = "AdmissionError";
  readonly code: AdmissionErrorCode;
  constructor(code: AdmissionErrorCode, message: string, options?: { readonly cause: unknown }) {
    super(message, options);
    this.code = code;
  }
}
