// The proxy's part in a fix that wraps each call in one transaction: it supplies the connection of that transaction.

import { addLogListener, parseAwaitedLock } from "../../database/server-log.ts";
import type { RaceSession } from "../../database/session.ts";
import { describeStatement } from "../../sql/describe.ts";
import { createBodyReader, getMessageType } from "./messages.ts";
import {
  type ActiveCall,
  type CallSession,
  failProxy,
  isDraining,
  type ProxyChannel,
} from "./proxy-state.ts";
import { findActiveCall } from "./routing.ts";
import { openUpstream } from "./upstream.ts";

/** Returns the connection for the transaction of the wrapped call that is using a client's connection, if one is. */
export function getCallSession(channel: ProxyChannel): Promise<CallSession> | undefined {
  const caller = findWrappedCall(channel);
  if (caller === undefined) return undefined;
  const { startup, settings } = channel.setup;
  const setupKey = JSON.stringify([startup.toString(), ...settings]);
  const isSame = (caller.callSession?.setupKey ?? setupKey) === setupKey;
  if (!isSame || ![...settings].every((text) => isRepeatable(channel, text))) {
    refuseWrapping(channel, "uses settings that yichus cannot copy to another connection");
    return undefined;
  }
  caller.callSession ??= { opened: copyConnection(channel), setupKey };
  return caller.callSession.opened;
}

/** Ends the race if a wrapped call is using a connection, with the reason why it cannot be wrapped. */
export function refuseWrapping(channel: ProxyChannel, reason: string): void {
  const { proxy } = channel;
  const caller = findWrappedCall(channel);
  if (caller && proxy.wrapping) failProxy(proxy, proxy.wrapping.refuse(`${caller.name} ${reason}`));
}

function findWrappedCall(channel: ProxyChannel): ActiveCall | undefined {
  if (channel.proxy.wrapping === undefined || isDraining(channel.proxy)) return undefined;
  const caller = findActiveCall(channel);
  return caller?.isFinished ? undefined : caller;
}

/** Returns whether a text only changes settings, and for the rest of the session. */
function isRepeatable({ proxy }: ProxyChannel, text: string): boolean {
  const { commands, names } = describeStatement(text);
  const isLocal = names.includes("local") || commands.includes("begin");
  return !isLocal && proxy.classify(text).every((kind) => kind === "never" || kind === "unlock");
}

/** Opens a connection with the startup parameters and the settings of a client's connection. */
async function copyConnection({ proxy, setup, session: own }: ProxyChannel): Promise<CallSession> {
  let stopReading: () => void = () => undefined;
  const events = { onUnsolicited: () => undefined, onClose: () => stopReading() };
  const upstream = openUpstream(proxy.address.host, events);
  const greeting = await upstream.exchange([setup.startup]);
  const key = greeting.find((message) => getMessageType(message) === "K");
  const session: RaceSession = {
    process: key === undefined ? 0 : createBodyReader(key).int32(),
    send: ({ text }) => upstream.run(text),
    state: upstream.state,
    onWait: () => undefined,
    timeouts: own.timeouts,
  };
  stopReading = addLogListener(session.process, (message) => {
    const lock = parseAwaitedLock(message);
    if (lock !== undefined) session.onWait(lock);
  });
  for (const text of setup.settings) await upstream.run(text);
  return { upstream, session };
}
