import { connect } from "node:net";
import { join } from "node:path";
import { serialize } from "pg-protocol";
import { type Reply, type SessionState, states } from "../run/session.ts";
import { replyOf } from "./answers.ts";
import { bodyOf, errorResponse, isError, makeSplitter, typeOf } from "./messages.ts";
import { makeOwnRequests } from "./own-requests.ts";

/** The server's side of a proxied connection. Requests are sent one at a time, in the order of the calls. */
export type Upstream = {
  /** The letter of the last ReadyForQuery. */
  readonly status: () => string;
  readonly state: () => SessionState;
  /** Sends messages that end in one Sync or Query, and resolves with the replies before ReadyForQuery. */
  readonly exchange: (messages: readonly Buffer[]) => Promise<readonly Buffer[]>;
  /** Runs the scheduler's own SQL. */
  readonly run: (text: string) => Promise<Reply>;
  readonly isClosed: () => boolean;
  /** Resolves when the server process has exited, and so has published its counts. */
  readonly close: () => Promise<void>;
};

export type UpstreamEvents = {
  /** Called with the messages for the client that answer no request of it, such as notifications. */
  readonly onAside: (message: Buffer) => void;
  readonly onClose: () => void;
};

const lost = errorResponse("FATAL", "08006", "the connection to the server was lost");

export function socketPath(folder: string): string {
  return join(folder, ".s.PGSQL.5432");
}

/** Connects to the server in a socket folder. The first exchange has to be the startup message. */
export function openUpstream(folder: string, { onAside, onClose }: UpstreamEvents): Upstream {
  const socket = connect(socketPath(folder)).unref();
  const split = makeSplitter();
  const own = makeOwnRequests();
  let status = "I";
  let isClosed = false;
  let current: { readonly heard: Buffer[]; readonly done: () => void } | undefined;
  const hear = (message: Buffer) => {
    const type = typeOf(message);
    own.hear(message);
    if (current === undefined || type === "A") onAside(message);
    else if (type === "Z") {
      status = bodyOf(message).string(1);
      current.done();
    } else if (type === "G") refuseCopy();
    else current.heard.push(message);
  };
  const refuseCopy = () => {
    current?.heard.push(
      errorResponse("FATAL", "0A000", "yichus race does not support COPY FROM STDIN"),
    );
    socket.destroy();
  };
  socket.on("data", (chunk: Buffer) => split(chunk).forEach(hear));
  socket.on("error", () => undefined);
  socket.once("close", () => {
    [isClosed, status] = [true, "I"];
    if (current?.heard.some(isError) === false) current.heard.push(lost);
    current?.done();
    onClose();
  });
  let last: Promise<unknown> = Promise.resolve();
  const exchange: Upstream["exchange"] = (messages) => {
    const send = (resolve: (heard: readonly Buffer[]) => void) => {
      const heard: Buffer[] = [];
      const done = () => {
        current = undefined;
        socket.unref();
        resolve(heard);
      };
      current = { heard, done };
      socket.ref().write(Buffer.concat(messages));
    };
    const answered = last.then(() => (isClosed ? [lost] : new Promise<readonly Buffer[]>(send)));
    last = answered;
    return answered;
  };
  return {
    status: () => status,
    state: () => states[status] ?? "failed",
    exchange,
    run: async (text) => {
      const heard = await exchange([own.requestFor(text)]);
      // The client keeps track of some settings, which a rollback may have changed.
      for (const message of heard) if (typeOf(message) === "S") onAside(message);
      return replyOf(heard);
    },
    isClosed: () => isClosed,
    close: async () => void (await exchange([serialize.end()])),
  };
}
