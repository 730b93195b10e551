import type { CommandRunner } from "../../drivers/replay/command.testing.ts";
import { listRaces, runFixture } from "./scan.testing.ts";

export const desk = { serve: `exec ${runFixture("desk.mjs")}`, noSandbox: true };

/** Scans requests for the given paths of the sample desk, whose ten slots are free. */
export async function scanDesk(runCommand: CommandRunner, paths: string) {
  const addSlots = "insert into slots select generate_series(1, 10), 'free'";
  const { status, out } = await runCommand(undefined, {
    ...desk,
    scan: `${runFixture("client.mjs")} "${addSlots}" ${paths}`,
  });
  return { status, out, races: listRaces(out) };
}
