import { serialize } from "pg-protocol";
import type { UnitAction } from "./message-units.ts";
import { getMessageType, headerSize, isError } from "./messages.ts";
import type { UpstreamConnection } from "./upstream.ts";

const statementName = "yichus_rewritten";

/**
 * Executes a client's unit with another SQL text, which must have the same parameters and columns. The text is prepared
 * under a name of our own, so the client's prepared statements stay as it created them.
 */
export async function exchangeRewritten(
  upstream: UpstreamConnection,
  { request, parameterTypes }: Pick<UnitAction, "request" | "parameterTypes">,
  text: string,
): Promise<readonly Buffer[]> {
  const bindIndex = request.findLastIndex((message) => getMessageType(message) === "B");
  if (bindIndex < 0) return upstream.exchange([serialize.query(text)]);
  const replies = await upstream.exchange([
    serialize.close({ type: "S", name: statementName }),
    serialize.parse({ name: statementName, text, types: [...parameterTypes] }),
    ...request.map((message, index) => (index === bindIndex ? redirectBind(message) : message)),
  ]);
  // The first CloseComplete and the first ParseComplete answer our own messages.
  const ownIndexes = ["3", "1"].map((type) =>
    replies.findIndex((message) => getMessageType(message) === type),
  );
  return replies.filter((_, index) => !ownIndexes.includes(index));
}

/** Executes a client's unit on another connection. The client's own connection still gets what the unit prepares. */
export async function exchangeRedirected(
  own: UpstreamConnection,
  other: UpstreamConnection,
  { request, parameterTypes }: UnitAction,
  text: string,
): Promise<readonly Buffer[]> {
  const bindIndex = request.findLastIndex((message) => getMessageType(message) === "B");
  const prepared =
    bindIndex > 0 ? await own.exchange([...request.slice(0, bindIndex), serialize.sync()]) : [];
  const execution = { request: request.slice(Math.max(bindIndex, 0)), parameterTypes };
  // A statement that cannot be prepared fails on the other connection too, and aborts its transaction.
  const executed = await exchangeRewritten(other, execution, text);
  return prepared.some(isError) ? prepared : [...prepared, ...executed];
}

/** Replaces the statement name of a Bind message, which follows the header and the portal name. */
function redirectBind(message: Buffer): Buffer {
  const nameStart = message.indexOf(0, headerSize) + 1;
  const redirected = Buffer.concat([
    message.subarray(0, nameStart),
    Buffer.from(statementName),
    message.subarray(message.indexOf(0, nameStart)),
  ]);
  redirected.writeInt32BE(redirected.length - 1, 1);
  return redirected;
}
