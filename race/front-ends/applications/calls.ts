import { CallFailure } from "../../common/problem.ts";
import type { Reply } from "../../drivers/reply.ts";
import type { CallOutcome } from "../../scheduler/participant.ts";
import type { ColumnValues } from "../../sql/placeholders.ts";
import type { ProxiedWork, WorkContext } from "../proxy/proxied-call.ts";
import {
  describeResponse,
  formatStatus,
  type HttpRequest,
  type HttpResponse,
  sendRequest,
} from "./http.ts";
import type { RelayedRequest } from "./relay.ts";
import type { ServerCopy } from "./server-copy.ts";

/**
 * One participant in an application race: either an HTTP request to a dedicated copy of the application, or a shell
 * command.
 */
export type ApplicationCall = ProxiedWork & {
  /** Returns whether the call's server is not running and has to be started. */
  readonly needsBoot: () => boolean;
  readonly boot: () => Promise<void>;
  readonly stop: () => Promise<void>;
  /**
   * Describes the call's most recent outcome, including the response and the process output, for use in an error
   * message.
   */
  readonly describeLastOutcome: () => string;
  /** Returns the requests that a command has just sent before its last one. */
  readonly getEarlierRequests?: () => readonly RelayedRequest[];
  readonly close?: () => void;
};

/** The reply behind each result. It is kept apart, because a rule can read every key of a result. */
const replies = new WeakMap<object, Reply>();

export function createRequestCall(
  call: HttpRequest & { readonly name: string },
  server: ServerCopy,
): ApplicationCall {
  let outcome = "";
  return {
    name: call.name,
    waitsForDisconnect: false,
    start: async (context) => {
      const address = server.getAddress();
      if (address === undefined) throw new Error(`the server of ${call.name} is not running`);
      const response = await sendRequest(address, call);
      const { status } = response;
      outcome = describeResponse(response);
      if (status === undefined) server.markLost();
      return toCallResult(response, context);
    },
    isComputing: server.isComputing,
    needsBoot: server.needsBoot,
    boot: server.boot,
    stop: server.stop,
    describeLastOutcome: () => `${outcome}.${server.formatOutput()}`,
  };
}

/** Returns the HTTP status or the exit code that a successful call returned. */
export function getCallStatus(callResult: unknown): number {
  return Number((callResult as ColumnValues)["status"]?.text);
}

export function getReply(callResult: unknown): Reply | undefined {
  return replies.get(Object(callResult));
}

export function readReply(outcome: CallOutcome | undefined): Reply | undefined {
  return outcome?.ok ? getReply(outcome.value) : undefined;
}

/**
 * Wraps a status as a column named `status`, so that a rule can refer to it in the same way as to a column that a
 * transaction has read. Throws if the response is a failure.
 */
export function toCallResult(
  { status, errors, location, structure, tokens }: Omit<HttpResponse, "excerpt">,
  context: WorkContext,
): ColumnValues {
  const needsRetry = errors !== undefined && context.lastError()?.code === "40001";
  if (status === undefined || status >= 500 || needsRetry)
    throw createCallFailure(formatStatus(status), context);
  const result = { status: { text: String(status), type: "integer" } };
  // A lost conflict may be refused in other words than a failed check.
  const isRefused = status >= 400 || errors !== undefined;
  replies.set(result, {
    status,
    errors,
    location,
    tokens,
    structure: isRefused ? undefined : structure,
  });
  return result;
}

/**
 * Creates a call's failure. Its cause is the call's last database error, if any, so that a serialization failure is
 * still reported as needing a retry.
 */
export function createCallFailure(message: string, { lastError }: WorkContext): CallFailure {
  const failure = new CallFailure(message);
  // The cause is a getter, because a command's last statement may still be waiting to be scheduled.
  return Object.defineProperty(failure, "cause", { get: lastError });
}
