import type { Socket } from "node:net";
import { serialize } from "pg-protocol";
import { addLogListener, parseAwaitedLock } from "../../database/server-log.ts";
import { type ChannelRouter, createChannel, type ProxyChannel } from "./channel.ts";
import type { AuthenticatedClient } from "./listen.ts";
import { type MessageUnit, parseAction, takeUnit } from "./message-units.ts";
import {
  createBodyReader,
  createMessageSplitter,
  encodeReadyForQuery,
  getMessageType,
  isError,
  parseErrorFields,
} from "./messages.ts";
import { disconnect, endPipeline, performAction } from "./perform-action.ts";
import { recordSettings } from "./session-state.ts";
import { openUpstream } from "./upstream.ts";

/** A client's connection through the proxy. */
export type ProxyLink = {
  readonly channel: ProxyChannel;
  /** Returns whether the client is waiting for the server. It is false while the client waits for the scheduler. */
  readonly isAwaitingServer: () => boolean;
  /** Returns whether no request is in progress. */
  readonly isIdle: () => boolean;
  /** Disconnects both ends. */
  readonly drop: () => Promise<void>;
};

export type LinkOptions = {
  readonly directory: string;
  readonly owner: string | undefined;
  readonly router: ChannelRouter;
};

/** Connects a client to the server, and serves its requests until either end closes. */
export function openLink(
  { socket, startup, parameters }: AuthenticatedClient,
  { directory, owner, router }: LinkOptions,
): ProxyLink {
  const inbox: Buffer[] = [];
  let [isServing, isPaused] = [true, false];
  let stopReading: () => void = () => undefined;
  const upstream = openUpstream(directory, {
    onUnsolicited: (message) => void socket.write(message),
    onClose: () => {
      stopReading();
      // Defer closing, so that the last error is written first.
      setImmediate(() => socket.end());
      router.onActivity(channel);
    },
  });
  const channel = createChannel(owner, upstream, router);
  const serve = createUnitHandler(channel, socket);
  const pause = async () => {
    isPaused = true;
    await router.waitUntilResumed();
    isPaused = false;
  };
  const processInbox = async () => {
    for (
      let unit = takeUnit(inbox);
      unit !== undefined && !upstream.isClosed();
      unit = takeUnit(inbox)
    ) {
      while (!channel.transaction.isUsed && router.isPaused()) await pause();
      await serve(unit);
    }
  };
  const runTask = (task: () => Promise<void>) => {
    isServing = true;
    const fail = (error: unknown) => {
      router.reportUndecided(channel, `sent a message that the proxy cannot read: ${error}`);
      socket.destroy();
      return upstream.close();
    };
    void task()
      .catch(fail)
      .then(() => {
        isServing = false;
        router.onActivity(channel);
      });
  };
  const receive = (messages: readonly Buffer[]) => {
    for (const message of messages) inbox.push(message);
    if (!isServing) runTask(processInbox);
  };
  const split = createMessageSplitter();
  socket.on("data", (chunk: Buffer) => receive(split(chunk)));
  socket.once("close", () => receive([serialize.end()]));
  runTask(async () => {
    const greeting = await upstream.exchange([startup]);
    const key = greeting.find((message) => getMessageType(message) === "K");
    const pid = key === undefined ? 0 : createBodyReader(key).int32();
    Object.assign(channel.session, { process: pid });
    stopReading = addLogListener(pid, (message) => reportWait(channel, message));
    recordSettings(channel, [...parameters].flat().join(" "));
    socket.write(
      Buffer.concat(key === undefined ? greeting : [...greeting, encodeReadyForQuery("I")]),
    );
    await processInbox();
  });
  const drop = () => {
    socket.destroy();
    return upstream.close();
  };
  const isIdle = () => !isServing || isPaused;
  return {
    channel,
    isAwaitingServer: () => !isIdle() && !channel.isHandedToScheduler,
    isIdle,
    drop,
  };
}

/**
 * Returns a function that answers one message unit (a client's messages up to one Query or Execute) as the server
 * would.
 */
function createUnitHandler(
  channel: ProxyChannel,
  socket: Socket,
): (unit: MessageUnit) => Promise<void> {
  const { upstream, prepared, router } = channel;
  let replies: (readonly Buffer[])[] = [];
  /** After an error, the server ignores the rest of a pipeline. */
  let isSkipping = false;
  const run = async (unit: MessageUnit) => {
    const serverMessages = await performAction(channel, parseAction(unit, prepared), unit.end);
    const error = serverMessages.find(isError);
    if (error !== undefined && upstream.isClosed()) {
      router.reportUndecided(channel, `lost its connection: ${parseErrorFields(error).get("M")}`);
    }
    replies.push(serverMessages);
    isSkipping = error !== undefined && unit.end !== "query";
  };
  return async (unit) => {
    const { messages, end } = unit;
    if (end === "terminate") return disconnect(channel);
    if (!isSkipping && messages.length > 0) await run(unit);
    if (end === "sync" || (end === "query" && !isSkipping)) {
      replies.push(await endPipeline(channel));
      if (!upstream.isClosed()) replies.push([encodeReadyForQuery(upstream.status())]);
      isSkipping = false;
    }
    channel.isHandedToScheduler = false;
    if (end === "more" && !isSkipping) return;
    socket.write(Buffer.concat(replies.flat()));
    replies = [];
  };
}

function reportWait(channel: ProxyChannel, message: string): void {
  const { session, unscheduledText, isHandedToScheduler, router } = channel;
  const lock = parseAwaitedLock(message);
  if (lock === undefined) return;
  if (unscheduledText === undefined) session.onWait(lock);
  else if (!isHandedToScheduler) {
    router.reportUndecided(
      channel,
      `waits for a lock outside a step, while it prepares or inspects: ${unscheduledText}`,
    );
  }
}
