import { RaceProblem } from "../problem.ts";
import { listenDirectly } from "../proxy/listen.ts";
import type { DatabaseAddress } from "../run/session.ts";
import { environmentOf } from "./environment.ts";
import type { Processes } from "./processes.ts";
import { isSandboxed, unreachableHint } from "./sandbox.ts";

/** Runs the setup command. Throws if it fails, or if it never connects to the proxy. */
export async function runSetup(
  command: string,
  processes: Processes,
  { host, database }: DatabaseAddress,
): Promise<void> {
  let hasConnected = false;
  const port = await listenDirectly(host, () => {
    hasConnected = true;
  });
  const setup = processes.start(command, environmentOf(port, database));
  const end = await setup.exited;
  port.close();
  const output = setup.output() === "" ? "" : ` Its output ends with:\n${setup.output()}`;
  if (!hasConnected) {
    const failed = end === 0 ? "" : `failed with ${end}, and `;
    const risk = isSandboxed() ? unreachableHint() : " It may have changed another database.";
    throw new RaceProblem(
      `The setup ${failed}never connected to the race's database. Make the application read DATABASE_URL or the PG* variables.${risk}${output}`,
    );
  }
  if (end !== 0) throw new RaceProblem(`The setup failed with ${end}.${output}`);
}
