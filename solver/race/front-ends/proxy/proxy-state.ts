import type { RaceLevel } from "@receipts/formats/solver/race.ts";
import { createNotifier, type Notifier } from "../../common/notifier.ts";
import { UndecidedError } from "../../common/problem.ts";
import type { DatabaseAddress, DriverResult } from "../../database/session.ts";
import {
  createAbandonedError,
  type ScheduledStatement,
  type SchedulerControls,
} from "../../scheduler/participant.ts";
import { describeStatement } from "../../sql/describe.ts";
import { definesOnlyTemporaryFunctions, findStatementHazards } from "../../sql/hazards.ts";
import { toStatementShape } from "../../sql/literals.ts";
import { createClassifier, type VisibilityClassifier } from "../../sql/visibility.ts";
import type { ChannelRouter, ProxyChannel } from "./channel.ts";
import { openLink, type ProxyLink } from "./link.ts";
import { type AuthenticatedClient, listen, type ProxyPort } from "./listen.ts";
import { encodeErrorResponse } from "./messages.ts";

/** A statement or an explicit step that a call has requested and that must be scheduled. */
export type PendingRequest = {
  readonly text: string;
  /** The sort key for requests that arrive together. */
  readonly sortKey: string;
  /** Hands the request to the scheduler. `onAnswer` is called before the application continues. */
  readonly submit: (onAnswer: (driverResult: DriverResult) => void) => void;
};

/** A call in the current interleaving. */
export type ActiveCall = {
  readonly name: string;
  readonly controls: SchedulerControls;
  readonly notifier: Notifier;
  readonly pendingRequests: PendingRequest[];
  /** The connections on which the call has run scheduled statements. */
  readonly channels: Set<ProxyChannel>;
  /** Whether the call is executing its own code after its start or after a response, and may therefore send statements. */
  isRunning: boolean;
  isFinished: boolean;
};

/** The connections of the proxy, and the calls that their statements belong to. */
export type ProxyState = {
  readonly address: DatabaseAddress;
  readonly links: Set<ProxyLink>;
  /** The connections of servers, which stay open between calls. */
  readonly serverLinks: WeakSet<ProxyLink>;
  level: RaceLevel["level"];
  classify: VisibilityClassifier;
  /**
   * Receives the statements that belong to no call although a call could notice them. They then run immediately. While
   * this is `undefined`, such a statement ends the interleaving with an `UnattributedStatementError`.
   */
  onStatementOutsideCalls: ((text: string, values: readonly unknown[]) => void) | undefined;
  /**
   * The shapes (texts without literals) of the queries that the application sends in the background. They are not
   * scheduled.
   */
  readonly pollingShapes: Set<string>;
  /** The isolation levels that the application has set explicitly. */
  readonly clientLevels: Set<string>;
  /** During a database reset, the callbacks that resume the paused connections. */
  resumeCallbacks: (() => void)[] | undefined;
  callers: readonly ActiveCall[];
  /** Whether the last interleaving ended before its calls did. Their further statements fail. */
  isDraining: boolean;
  /** Whether a call has used the port that all calls share. */
  isShared: boolean;
  /** The number of requests so far, on all connections. */
  requestCount: number;
  /** The first error since `throwPendingError` was last called. */
  pendingError: Error | undefined;
};

/** A statement that arrived while its call was not expected to send one. */
export class UnattributedStatementError extends UndecidedError {
  readonly text: string;

  constructor(sender: string, text: string) {
    super({
      code: "unattributed_statement",
      message: `${sender} sent a statement on its own, as from a timer, a poller or a background job: ${toStatementShape(text)}`,
    });
    this.text = text;
  }
}

export function createProxyState(address: DatabaseAddress): ProxyState {
  return {
    address,
    links: new Set(),
    serverLinks: new WeakSet(),
    level: "read committed",
    classify: createClassifier(),
    onStatementOutsideCalls: () => undefined,
    pollingShapes: new Set(),
    clientLevels: new Set(),
    resumeCallbacks: undefined,
    callers: [],
    isDraining: false,
    isShared: false,
    requestCount: 0,
    pendingError: undefined,
  };
}

export function createActiveCall(name: string, controls: SchedulerControls): ActiveCall {
  const state = {
    pendingRequests: [],
    channels: new Set<ProxyChannel>(),
    isRunning: false,
    isFinished: false,
  };
  return { name, controls, notifier: createNotifier(), ...state };
}

/** Opens a port whose statements belong to one call. Without `owner`, they belong to the call that is running. */
export function openPort(proxy: ProxyState, owner?: string, isServer = false): Promise<ProxyPort> {
  const { host, database } = proxy.address;
  const router = createRouter(proxy);
  const accept = (client: AuthenticatedClient) => {
    const requested = client.parameters.get("database") ?? client.parameters.get("user");
    if (requested !== database) {
      const reason = `yichus race serves only the database in DATABASE_URL and PGDATABASE, not "${requested}"`;
      client.socket.end(encodeErrorResponse("FATAL", "3D000", reason));
      return;
    }
    proxy.requestCount += 1;
    const link = openLink(client, { directory: host, owner, router });
    proxy.links.add(link);
    if (isServer) proxy.serverLinks.add(link);
  };
  const cancel = () =>
    reportUndecided(proxy, owner, "cancelled a statement, and timeouts are not explored");
  return listen(accept, cancel);
}

/** Ends the current interleaving with an error, or the next one if none is running. */
export function failProxy(proxy: ProxyState, error: Error): void {
  proxy.pendingError ??= error;
  proxy.callers[0]?.controls.fail(proxy.pendingError);
}

/** Passes a request to a call. Returns false if the call is not expected to send anything. */
export function deliverRequest(caller: ActiveCall | undefined, request: PendingRequest): boolean {
  if (caller?.isRunning !== true) return false;
  caller.pendingRequests.push(request);
  caller.notifier.notify();
  return true;
}

/** Returns whether the last interleaving ended before its calls did. */
export function isDraining(proxy: ProxyState): boolean {
  proxy.isDraining ||= proxy.callers.some(
    (caller) => caller.controls.isOver() && !caller.isFinished,
  );
  return proxy.isDraining;
}

function createRouter(proxy: ProxyState): ChannelRouter {
  return {
    level: () => proxy.level,
    clientLevels: proxy.clientLevels,
    classify: (text) => proxy.classify(text),
    schedule: (channel, statement) => {
      channel.isHandedToScheduler = true;
      return schedule(proxy, channel, statement);
    },
    reportUndecided: ({ owner }, reason) => reportUndecided(proxy, owner, reason),
    isPaused: () => proxy.resumeCallbacks !== undefined,
    waitUntilResumed: () => new Promise((resolve) => proxy.resumeCallbacks?.push(resolve)),
    onActivity: (channel) => {
      proxy.requestCount += 1;
      for (const link of proxy.links) {
        if (link.channel === channel && channel.upstream.isClosed()) proxy.links.delete(link);
      }
      for (const { notifier } of proxy.callers) notifier.notify();
    },
  };
}

function findActiveCall(
  { callers }: ProxyState,
  owner: string | undefined,
): ActiveCall | undefined {
  return callers.find(({ name, isRunning }) => (owner === undefined ? isRunning : name === owner));
}

function reportUndecided(proxy: ProxyState, owner: string | undefined, reason: string): void {
  if (isDraining(proxy) || proxy.callers.every(({ isFinished }) => isFinished)) return;
  failProxy(
    proxy,
    new UndecidedError({
      code: "unsupported_by_proxy",
      message: `${findActiveCall(proxy, owner)?.name ?? "a call"} ${reason}`,
    }),
  );
}

function schedule(
  proxy: ProxyState,
  channel: ProxyChannel,
  statement: Omit<ScheduledStatement, "settle">,
): Promise<DriverResult> | undefined {
  const { text, values = [] } = statement.query;
  const abandonedResult = Promise.resolve<DriverResult>({
    ok: false,
    error: createAbandonedError(),
  });
  const isPolled = proxy.pollingShapes.size > 0 && proxy.pollingShapes.has(toStatementShape(text));
  if (isPolled && !channel.transaction.hasTakenSteps) return undefined;
  if (isDraining(proxy)) return abandonedResult;
  if (proxy.onStatementOutsideCalls !== undefined)
    return void proxy.onStatementOutsideCalls(text, values);
  const caller = findActiveCall(proxy, channel.owner);
  if (caller?.isRunning !== true) {
    failProxy(proxy, new UnattributedStatementError(channel.owner ?? "the application", text));
    return abandonedResult;
  }
  if (isDdl(text) && !definesOnlyTemporaryFunctions(text)) {
    failProxy(
      proxy,
      new UndecidedError({
        code: "schema_changed",
        message: `${caller.name} changes the schema, which cannot be undone while it stays connected: ${text}`,
      }),
    );
    return abandonedResult;
  }
  proxy.isShared ||= channel.owner === undefined;
  caller.channels.add(channel);
  return new Promise((resolve) => {
    const submit: PendingRequest["submit"] = (onAnswer) => {
      const settle = (driverResult: DriverResult) => {
        channel.isHandedToScheduler = false;
        onAnswer(driverResult);
        resolve(driverResult);
      };
      caller.controls.submit({ ...statement, settle });
    };
    deliverRequest(caller, {
      text,
      sortKey: JSON.stringify([toStatementShape(text), text, values]),
      submit,
    });
  });
}

/**
 * Returns whether a statement is DDL. Code in a DO block or a function may also change the schema; the reset detects
 * that.
 */
function isDdl(text: string): boolean {
  const { kind, commands } = describeStatement(text);
  if (kind !== "other" || commands[0] === "do") return false;
  return findStatementHazards({ text }, new Map()).has("catalog");
}
