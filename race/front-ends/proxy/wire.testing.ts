import { once } from "node:events";
import { connect } from "node:net";
import { serialize } from "pg-protocol";
import { createMessageSplitter, getMessageType, parseErrorFields } from "./messages.ts";

/** A client that sends raw protocol messages. */
export type WireClient = {
  /** Sends messages, and resolves with the replies up to the `count`th message of one of the given types. */
  readonly send: (
    messages: readonly Buffer[],
    endTypes?: string,
    count?: number,
  ) => Promise<readonly Buffer[]>;
  readonly close: () => void;
};

/** Connects to the proxy at a URL, or directly to the server's socket. */
export async function connectWire(
  target: URL | { path: string; database: string },
): Promise<WireClient> {
  const socket =
    target instanceof URL
      ? connect({ port: Number(target.port), host: target.hostname, noDelay: true })
      : connect(target.path);
  const split = createMessageSplitter();
  const serverMessages: Buffer[] = [];
  socket.on("data", (chunk: Buffer) => serverMessages.push(...split(chunk)));
  const send: WireClient["send"] = async (messages, endTypes = "Z", count = 1) => {
    socket.write(Buffer.concat(messages));
    for (;;) {
      const last = [...serverMessages.keys()].filter((index) =>
        endTypes.includes(getMessageType(serverMessages[index] as Buffer)),
      )[count - 1];
      if (last !== undefined) return serverMessages.splice(0, last + 1);
      await once(socket, "data");
    }
  };
  const database = target instanceof URL ? target.pathname.slice(1) : target.database;
  const startup = serialize.startup({ user: "postgres", database });
  if (target instanceof URL) await send([startup], "R");
  await send([target instanceof URL ? serialize.password(target.password) : startup]);
  return { send, close: () => void socket.end(serialize.end()) };
}

/** Returns the replies as text. Warnings are left out, since they depend on how a transaction was opened. */
export function toTranscript(replies: readonly Buffer[]): readonly string[] {
  return replies.flatMap((message) => {
    const type = getMessageType(message);
    if (type === "N") return [];
    return `${type} ${type === "E" ? parseErrorFields(message).get("C") : message.toString("latin1", 5)}`;
  });
}

/** Returns Parse, Bind, Describe and Execute for a text. */
export function encodeExtendedQuery(text: string, rows = 0): readonly Buffer[] {
  return [
    serialize.parse({ text }),
    serialize.bind(),
    serialize.describe({ type: "P" }),
    serialize.execute({ rows }),
  ];
}
