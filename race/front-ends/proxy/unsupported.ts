import type { UnitAction } from "./message-units.ts";
import { isError, parseErrorFields } from "./messages.ts";

// These functions recognize statements that behave differently through the proxy than on a direct connection. Each
// returns the reason why the race is not decided.

/** The SQLSTATE of a COMMIT or ROLLBACK in stored code that was called inside a transaction block. */
const invalidTerminationCode = "2D000";

/** The client encodings whose bytes a UTF-8 database does not convert. */
const unconvertedEncodings = ["UTF8", "UNICODE", "SQL_ASCII"];

/** Explains an error that was caused by the transaction block which the proxy opens for a pipeline. */
export function explainRejectedCommit(
  { text }: UnitAction,
  serverMessages: readonly Buffer[],
): string | undefined {
  const error = serverMessages.find(isError);
  if (error === undefined || parseErrorFields(error).get("C") !== invalidTerminationCode)
    return undefined;
  return `commits or rolls back inside a pipeline, which the proxy runs as one transaction; send this statement on its own: ${text}`;
}

/**
 * Explains non-ASCII text in another encoding than UTF-8. The proxy would misread its table names, take different
 * values for equal ones, and change a setting when it reopens a transaction.
 */
export async function explainUnreadableText(
  encoding: string,
  { text, values, readAsText }: UnitAction,
  serverMessages: readonly Buffer[],
): Promise<string | undefined> {
  if (unconvertedEncodings.includes(encoding)) return undefined;
  const [response] = await readAsText(serverMessages);
  if (!/\P{ASCII}/u.test(JSON.stringify([text, values, response]))) return undefined;
  return `exchanges non-ASCII text in the client encoding ${encoding}, which the proxy cannot read; set client_encoding to UTF8`;
}
