import { once } from "node:events";
import { connect } from "node:net";
import { serialize } from "pg-protocol";
import { errorFieldsOf, makeSplitter, typeOf } from "./messages.ts";

/** A client that sends raw protocol messages. */
export type WireClient = {
  /** Sends messages, and resolves with the replies up to the `count`th message of one of the given types. */
  readonly send: (
    messages: readonly Buffer[],
    until?: string,
    count?: number,
  ) => Promise<readonly Buffer[]>;
  readonly close: () => void;
};

/** Connects to a connection string of the proxy, or directly to a socket. */
export async function connectWire(
  to: URL | { path: string; database: string },
): Promise<WireClient> {
  const socket =
    to instanceof URL
      ? connect({ port: Number(to.port), host: to.hostname, noDelay: true })
      : connect(to.path);
  const split = makeSplitter();
  const heard: Buffer[] = [];
  socket.on("data", (chunk: Buffer) => heard.push(...split(chunk)));
  const send: WireClient["send"] = async (messages, until = "Z", count = 1) => {
    socket.write(Buffer.concat(messages));
    for (;;) {
      const last = [...heard.keys()].filter((at) => until.includes(typeOf(heard[at] as Buffer)))[
        count - 1
      ];
      if (last !== undefined) return heard.splice(0, last + 1);
      await once(socket, "data");
    }
  };
  const database = to instanceof URL ? to.pathname.slice(1) : to.database;
  const startup = serialize.startup({ user: "postgres", database });
  if (to instanceof URL) await send([startup], "R");
  await send([to instanceof URL ? serialize.password(to.password) : startup]);
  return { send, close: () => void socket.end(serialize.end()) };
}

/** Returns the replies as text. Warnings are left out, since they depend on how a transaction was opened. */
export function transcriptOf(replies: readonly Buffer[]): readonly string[] {
  return replies.flatMap((message) => {
    const type = typeOf(message);
    if (type === "N") return [];
    return `${type} ${type === "E" ? errorFieldsOf(message).get("C") : message.toString("latin1", 5)}`;
  });
}

/** Returns Parse, Bind, Describe and Execute for a text. */
export function executing(text: string, rows = 0): readonly Buffer[] {
  return [
    serialize.parse({ text }),
    serialize.bind(),
    serialize.describe({ type: "P" }),
    serialize.execute({ rows }),
  ];
}
