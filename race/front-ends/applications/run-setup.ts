import { RaceProblem } from "../../common/problem.ts";
import type { DatabaseAddress } from "../../database/session.ts";
import { listenDirectly } from "../proxy/listen.ts";
import { createChildEnv, valuesVariable } from "./environment.ts";
import { formatOutput, type ProcessManager } from "./processes.ts";
import { getUnreachableHint, isSandboxed } from "./sandbox.ts";
import type { RaceValues } from "./values.ts";
import { type ValuesFile, withValuesFile } from "./values-file.ts";

/** Runs the setup command and returns its values. Throws if it fails, or if it never connects to the proxy. */
export function runSetup(
  command: string,
  processes: ProcessManager,
  address: DatabaseAddress,
): Promise<RaceValues> {
  return withValuesFile(address, (file) => runCommand(command, processes, address, file));
}

async function runCommand(
  command: string,
  processes: ProcessManager,
  { host, database }: DatabaseAddress,
  file: ValuesFile,
): Promise<RaceValues> {
  let hasConnected = false;
  const port = await listenDirectly(host, () => {
    hasConnected = true;
  });
  const setup = processes.start(command, {
    ...createChildEnv(port, database),
    [valuesVariable]: file.path,
  });
  const exitStatus = await setup.exited;
  port.close();
  const output = formatOutput(setup);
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
  return file.read();
}
