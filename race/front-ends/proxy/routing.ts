// Attributes what arrives at the proxy to the call that has sent it.

import { UndecidedError } from "../../common/problem.ts";
import type { DriverResult } from "../../database/session.ts";
import { createAbandonedError, type ScheduledStatement } from "../../scheduler/participant.ts";
import { describeStatement } from "../../sql/describe.ts";
import { definesOnlyTemporaryFunctions, findStatementHazards } from "../../sql/hazards.ts";
import { toStatementShape } from "../../sql/literals.ts";
import { type ExistingObjects, omitRedundantCreations } from "../../sql/redundant-creations.ts";
import {
  type ActiveCall,
  failProxy,
  isDraining,
  type PendingRequest,
  type ProxyChannel,
  UnattributedStatementError,
} from "./proxy-state.ts";

type Sender = Pick<ProxyChannel, "proxy" | "owner">;

/**
 * Schedules a visible statement as a step, and resolves with its result. Returns `undefined` if the caller should run
 * the statement immediately instead.
 */
export function scheduleStatement(
  channel: ProxyChannel,
  statement: Omit<ScheduledStatement, "settle">,
): Promise<DriverResult> | undefined {
  const { proxy } = channel;
  const { text, values = [] } = statement.query;
  channel.isHandedToScheduler = true;
  const abandon = (reason?: Error): Promise<DriverResult> => {
    if (reason !== undefined) failProxy(proxy, reason);
    return Promise.resolve({ ok: false, error: createAbandonedError() });
  };
  const isPolled = proxy.pollingShapes.size > 0 && proxy.pollingShapes.has(toStatementShape(text));
  if (isPolled && !channel.transaction.hasTakenSteps) return undefined;
  if (isDraining(proxy)) return abandon();
  if (proxy.onStatementOutsideCalls !== undefined)
    return void proxy.onStatementOutsideCalls(text, values);
  const caller = findActiveCall(channel);
  if (caller?.isRunning !== true)
    return abandon(new UnattributedStatementError(channel.owner ?? "the application", text));
  if (changesSchema(text, proxy.existingObjects)) {
    const message = `${caller.name} changes the schema, which cannot be undone while it stays connected: ${text}`;
    return abandon(new UndecidedError({ code: "schema_changed", message }));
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
    const sortKey = JSON.stringify([toStatementShape(text), text, values]);
    deliverRequest(caller, { text, sortKey, submit });
  });
}

/** Passes a request to a call. Returns false if the call is not expected to send anything. */
export function deliverRequest(caller: ActiveCall, request: PendingRequest): boolean {
  if (!caller.isRunning) return false;
  caller.pendingRequests.push(request);
  caller.notifier.notify();
  return true;
}

/** Reports why the race cannot be decided. It has no effect while no call is running. */
export function reportUndecided(sender: Sender, reason: string): void {
  const { proxy } = sender;
  if (isDraining(proxy) || proxy.callers.every(({ isFinished }) => isFinished)) return;
  const message = `${findActiveCall(sender)?.name ?? "a call"} ${reason}`;
  failProxy(proxy, new UndecidedError({ code: "unsupported_by_proxy", message }));
}

export function findActiveCall({ proxy: { callers }, owner }: Sender): ActiveCall | undefined {
  return callers.find(({ name, isRunning }) => (owner === undefined ? isRunning : name === owner));
}

function changesSchema(text: string, existing: ExistingObjects): boolean {
  if (!isDdl(text)) return false;
  const rest = omitRedundantCreations(text, existing);
  return isDdl(rest) && !definesOnlyTemporaryFunctions(rest);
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
