import { type ClientRequest, type IncomingMessage, type RequestOptions, request } from "node:http";
import { connect, type Socket } from "node:net";
import type { LoopbackAddress } from "./ports.ts";

/** Starts a request on a new connection. `onBroken` is called if that breaks before the response is complete. */
export function openRequest(
  address: LoopbackAddress,
  options: RequestOptions,
  onResponse: (response: IncomingMessage) => void,
  onBroken: (error: Error) => void,
): ClientRequest {
  let hasResponse = false;
  return request({ ...address, ...options, createConnection: () => connectServer(address) })
    .on("response", (response) => {
      hasResponse = true;
      onResponse(response.on("error", onBroken));
    })
    .on("error", (error) => hasResponse || onBroken(error));
}

/**
 * Opens a connection on which a failed write is no error. A server may respond and close before it has read a request's
 * body, and Node would then destroy the socket with the response unread. Reading still reports a broken connection.
 */
function connectServer(address: LoopbackAddress): Socket {
  const socket = connect({ ...address, noDelay: true });
  const { _write: write, _writev: writeAll } = socket;
  socket._write = (chunk, encoding, done) => write.call(socket, chunk, encoding, () => done());
  socket._writev = (chunks, done) => writeAll?.call(socket, chunks, () => done());
  return socket;
}
