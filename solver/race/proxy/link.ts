import type { Socket } from "node:net";
import { serialize } from "pg-protocol";
import { addLogListener, parseAwaitedLock } from "../server/server-log.ts";
import { type Channel, channelOf, type Router } from "./channel.ts";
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
  /** Returns whether no request is in progress. */
  readonly isIdle: () => boolean;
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
  let [isServing, isPaused] = [true, false];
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
  const channel = channelOf(owner, upstream, router);
  const serve = serverOf(channel, socket);
  const pause = async () => {
    isPaused = true;
    await router.untilResumed();
    isPaused = false;
  };
  const pump = async () => {
    for (
      let unit = takeUnit(inbox);
      unit !== undefined && !upstream.isClosed();
      unit = takeUnit(inbox)
    ) {
      while (!channel.transaction.isUsed && router.isPaused()) await pause();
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
    const process = key === undefined ? 0 : bodyOf(key).int32();
    Object.assign(channel.session, { process });
    stopReading = addLogListener(process, (message) => reportWait(channel, message));
    noteSettings(channel, [...parameters].flat().join(" "));
    socket.write(Buffer.concat(key === undefined ? greeting : [...greeting, readyForQuery("I")]));
    await pump();
  });
  const drop = () => {
    socket.destroy();
    return upstream.close();
  };
  const isIdle = () => !isServing || isPaused;
  return { channel, isServed: () => !isIdle() && !channel.isAside, isIdle, drop };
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
  const lock = parseAwaitedLock(message);
  if (lock === undefined) return;
  if (passing === undefined) session.onWait(lock);
  else if (!isAside) {
    router.refuse(
      channel,
      `waits for a lock outside a step, while it prepares or inspects: ${passing}`,
    );
  }
}
