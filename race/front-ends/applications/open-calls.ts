import { AssumptionError } from "../../common/assumptions.ts";
import { openPort } from "../proxy/link.ts";
import type { ProxyPort } from "../proxy/listen.ts";
import { failProxy, type ProxyState } from "../proxy/proxy-state.ts";
import { type ApplicationCall, createRequestCall } from "./calls.ts";
import { createCommandCall } from "./command-call.ts";
import { createChildEnv } from "./environment.ts";
import type { CallSettings } from "./parse-call.ts";
import type { ProcessManager } from "./processes.ts";
import { createServerCopy } from "./server-copy.ts";
import type { RaceValues } from "./values.ts";

export type OpenCallsOptions = {
  readonly serve: string | undefined;
  readonly processes: ProcessManager;
  readonly values: RaceValues;
  /** Receives each port that the caller has to close. */
  readonly onOpen: (resource: Pick<ProxyPort, "close">) => void;
};

/** Creates the calls, each with its own ports on the proxy and its own copy of the application. Starts no process. */
export async function openCalls(
  proxy: ProxyState,
  settings: readonly CallSettings[],
  { serve, processes, values, onOpen }: OpenCallsOptions,
): Promise<readonly ApplicationCall[]> {
  const openLauncher = async (owner: string, isServer: boolean) => {
    const port = await openPort(proxy, owner, isServer);
    onOpen(port);
    const start: ProcessManager["start"] = (command, env) => processes.start(command, env, owner);
    return {
      processes: { ...processes, start },
      env: createChildEnv(port, proxy.address.database, values),
    };
  };
  // Beside requests, a command is usually a job that needs no server, and the server may not allow another copy.
  const hasRequests = settings.some((call) => "method" in call);
  const calls: ApplicationCall[] = [];
  for (const call of settings) {
    const openServer = async () =>
      createServerCopy(serve ?? "", await openLauncher(call.name, true));
    if ("method" in call) {
      calls.push(createRequestCall(call, await openServer()));
      continue;
    }
    const onFirstRequest = hasRequests
      ? () => failProxy(proxy, new AssumptionError("serverUnused", { subject: call.name }))
      : undefined;
    const commandServer = serve === undefined ? {} : { server: await openServer(), onFirstRequest };
    const commandCall = await createCommandCall(
      call,
      await openLauncher(call.name, false),
      commandServer,
    );
    onOpen({ close: () => commandCall.close?.() });
    calls.push(commandCall);
  }
  return calls;
}
