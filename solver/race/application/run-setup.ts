import { RaceProblem } from "../problem.ts";
import { listenDirectly } from "../proxy/listen.ts";
import type { DatabaseAddress } from "../run/session.ts";
import { createChildEnv } from "./environment.ts";
import type { ProcessManager } from "./processes.ts";
import { getUnreachableHint, isSandboxed } from "./sandbox.ts";

/** Runs the setup command. Throws if it fails, or if it never connects to the proxy. */
export async function runSetup(
  command: string,
  processes: ProcessManager,
  { host, database }: DatabaseAddress,
): Promise<void> {
  let hasConnected = false;
  const port = await listenDirectly(host, () => {
    hasConnected = true;
  });
  const setup = processes.start(command, createChildEnv(port, database));
  const exitStatus = await setup.exited;
  port.close();
  const output = setup.getOutput() === "" ? "" : ` Its output ends with:\n${setup.getOutput()}`;
  if (!hasConnected) {
    const failureClause = exitStatus === 0 ? "" : `failed with ${exitStatus}, and `;
    const riskHint = isSandboxed()
      ? getUnreachableHint()
      : " It may have changed another database.";
    throw new RaceProblem(
      `The setup ${failureClause}never connected to the race's database. Make the application read DATABASE_URL or the PG* variables.${riskHint}${output}`,
    );
  }
  if (exitStatus !== 0) throw new RaceProblem(`The setup failed with ${exitStatus}.${output}`);
}
