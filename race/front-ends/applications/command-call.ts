import { type ApplicationCall, createCallFailure, toCallResult } from "./calls.ts";
import { withApplicationUrl } from "./environment.ts";
import { describeResponse } from "./http.ts";
import type { CommandSettings } from "./parse-call.ts";
import { formatOutput, type Launcher, type RunningCommand } from "./processes.ts";
import { openRelay, type RelayedRequest } from "./relay.ts";
import type { ServerCopy } from "./server-copy.ts";

/** A command's own copy of the application. */
export type CommandServer = {
  readonly server: ServerCopy;
  /**
   * If given, the server is started only once the command has tried to reach it. This function is then called, and
   * must make the race start over.
   */
  readonly onFirstRequest: (() => void) | undefined;
};

/**
 * Creates a call that runs a shell command. If the command sends requests to its copy of the application, the call has
 * the status of the last one.
 */
export async function createCommandCall(
  { name, command, headers }: CommandSettings,
  { processes, env }: Launcher,
  { server, onFirstRequest }: Partial<CommandServer> = {},
): Promise<ApplicationCall> {
  let child: RunningCommand | undefined;
  let outcome: 0 | string = 0;
  let lastRequest: RelayedRequest | undefined;
  let usesServer = server !== undefined && onFirstRequest === undefined;
  const onMissingServer = () => {
    if (!usesServer) onFirstRequest?.();
    usesServer = true;
  };
  const relay = server && (await openRelay(server, { headers, onMissingServer }));
  let earlierRequests: readonly RelayedRequest[] = [];
  return {
    name,
    waitsForDisconnect: true,
    start: async (context) => {
      relay?.takeRequests();
      child = processes.start(command, relay ? withApplicationUrl(env, relay.url) : env);
      outcome = await child.exited;
      const requests = relay?.takeRequests() ?? [];
      [earlierRequests, lastRequest] = [requests.slice(0, -1), requests.at(-1)];
      if (outcome !== 0) throw createCallFailure(outcome, context);
      return toCallResult(lastRequest?.response ?? { status: 0 }, context);
    },
    isComputing: () => child?.isComputing() === true || server?.isComputing() === true,
    needsBoot: () => usesServer && server?.needsBoot() === true,
    boot: async () => server?.boot(),
    stop: async () => void (await Promise.all([child?.stop(), server?.stop()])),
    close: () => relay?.close(),
    getEarlierRequests: () => earlierRequests,
    describeLastOutcome: () => {
      const exitText = outcome === 0 ? "exit code 0" : outcome;
      if (lastRequest === undefined) return `${exitText}.${formatOutput(child)}`;
      return `${exitText}, after ${lastRequest.label} got ${describeResponse(lastRequest.response)}.${formatOutput(child)}${server?.formatOutput("\nThe server's")}`;
    },
  };
}
