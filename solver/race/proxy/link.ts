import type { Socket } from "node:net";
import { serialize } from "pg-protocol";
import type { Hazard } from "../run/hazards.ts";
import { awaitedLock, onLogged } from "../server/server-log.ts";
import { type Channel, noTransaction, type Router } from "./channel.ts";
import type { Guest } from "./listen.ts";
import { bodyOf, errorFieldsOf, isError, makeSplitter, readyForQuery, typeOf } from "./messages.ts";
import { disconnect, endPipeline, perform } from "./perform.ts";
import { noteSettings } from "./session-state.ts";
import { actionOf, takeUnit, type Unit } from "./units.ts";
import { openUpstream } from "./upstream.ts";

/** A client's connection through the proxy. */
export type Link = {
  readonly channel: Channel;
  /** Returns whether the client waits for the server, and not for a turn. */
  readonly isServed: () => boolean;
  /** Disconnects both ends. */
  readonly drop: () => Promise<void>;
};

export type LinkOptions = {
  readonly folder: string;
  readonly owner: string | undefined;
  readonly router: Router;
};

/** Connects a client to the server, and serves its requests until either end closes. */
export function openLink(
  { socket, startup, parameters }: Guest,
  { folder, owner, router }: LinkOptions,
): Link {
  const inbox: Buffer[] = [];
  let isServing = true;
  let stopReading: () => void = () => undefined;
  const upstream = openUpstream(folder, {
    onAside: (message) => void socket.write(message),
    onClose: () => {
      stopReading();
      // The last error is still to be written.
      setImmediate(() => socket.end());
      router.moved(channel);
    },
  });
  const session = {
    process: 0,
    send: ({ text }: { readonly text: string }) => upstream.run(text),
    state: upstream.state,
    onWait: (_lock: string): void => undefined,
    timeouts: new Set<Hazard>(),
  };
  const names = { statements: new Map(), portals: new Map() };
  const use = { isUsed: false, hasTakenTurns: false, passing: undefined, isAside: false };
  const channel: Channel = {
    owner,
    upstream,
    session,
    names,
    router,
    transaction: noTransaction,
    level: undefined,
    ...use,
  };
  const serve = serverOf(channel, socket);
  const pump = async () => {
    for (
      let unit = takeUnit(inbox);
      unit !== undefined && !upstream.isClosed();
      unit = takeUnit(inbox)
    ) {
      await serve(unit);
    }
  };
  const work = (task: () => Promise<void>) => {
    isServing = true;
    const fail = (error: unknown) => {
      router.refuse(channel, `sent a message that the proxy cannot read: ${error}`);
      socket.destroy();
      return upstream.close();
    };
    void task()
      .catch(fail)
      .then(() => {
        isServing = false;
        router.moved(channel);
      });
  };
  const receive = (messages: readonly Buffer[]) => {
    for (const message of messages) inbox.push(message);
    if (!isServing) work(pump);
  };
  const split = makeSplitter();
  socket.on("data", (chunk: Buffer) => receive(split(chunk)));
  socket.once("close", () => receive([serialize.end()]));
  work(async () => {
    const greeting = await upstream.exchange([startup]);
    const key = greeting.find((message) => typeOf(message) === "K");
    session.process = key === undefined ? 0 : bodyOf(key).int32();
    stopReading = onLogged(session.process, (message) => reportWait(channel, message));
    noteSettings(channel, [...parameters].flat().join(" "));
    socket.write(Buffer.concat(key === undefined ? greeting : [...greeting, readyForQuery("I")]));
    await pump();
  });
  const drop = () => {
    socket.destroy();
    return upstream.close();
  };
  return { channel, isServed: () => isServing && !channel.isAside, drop };
}

/** Returns a function that answers one unit as the server would. */
function serverOf(channel: Channel, socket: Socket): (unit: Unit) => Promise<void> {
  const { upstream, names, router } = channel;
  let replies: (readonly Buffer[])[] = [];
  /** After an error, the server ignores the rest of a pipeline. */
  let isSkipping = false;
  const run = async (unit: Unit) => {
    const heard = await perform(channel, actionOf(unit, names), unit.end);
    const error = heard.find(isError);
    if (error !== undefined && upstream.isClosed()) {
      router.refuse(channel, `lost its connection: ${errorFieldsOf(error).get("M")}`);
    }
    replies.push(heard);
    isSkipping = error !== undefined && unit.end !== "query";
  };
  return async (unit) => {
    const { messages, end } = unit;
    if (end === "terminate") return disconnect(channel);
    if (!isSkipping && messages.length > 0) await run(unit);
    if (end === "sync" || (end === "query" && !isSkipping)) {
      replies.push(await endPipeline(channel));
      if (!upstream.isClosed()) replies.push([readyForQuery(upstream.status())]);
      isSkipping = false;
    }
    channel.isAside = false;
    if (end === "more" && !isSkipping) return;
    socket.write(Buffer.concat(replies.flat()));
    replies = [];
  };
}

function reportWait(channel: Channel, message: string): void {
  const { session, passing, isAside, router } = channel;
  const lock = awaitedLock(message);
  if (lock === undefined) return;
  if (passing === undefined) session.onWait(lock);
  else if (!isAside) {
    router.refuse(
      channel,
      `waits for a lock outside a step, while it prepares or inspects: ${passing}`,
    );
  }
}
