import { spawnSync } from "node:child_process";
import { findInstallation } from "@receipts/postgres/installations.ts";
import {
  type BenchmarkDefinition,
  type Measurements,
  MissingRequirementError,
  pairSamples,
} from "../harness/definition.ts";
import { bundleCommand } from "../harness/programs.ts";
import { timeAlternatingWallClock } from "../harness/timing.ts";

const shop = `'${process.execPath}' scan-shop.mjs`;

/** Measures whole commands, with the start of PostgreSQL and of the application. Half of the requests have a race. */
export const raceScanBenchmark: BenchmarkDefinition = {
  name: "race-scan",
  slow: true,
  roundsMax: 3,
  figures: [
    {
      id: "interleaving/race-scan",
      unit: "ms",
      better: "less",
      target: { of: "ratio", limit: 0.35 },
    },
    {
      id: "interleaving/race-scan-twenty",
      unit: "ms",
      better: "less",
      target: { of: "ratio", limit: 2 },
    },
  ],
  async measure(rounds): Promise<Measurements> {
    if (findInstallation() === undefined) throw new MissingRequirementError("no-server");
    const yichus = await bundleCommand("yichus");
    const [ten, twenty, separate] = await timeAlternatingWallClock(
      [() => scan(yichus, 10), () => scan(yichus, 20), () => raceSeparately(yichus, 10)],
      rounds,
    );
    return {
      figures: {
        "interleaving/race-scan": pairSamples(ten, separate),
        "interleaving/race-scan-twenty": pairSamples(twenty, ten),
      },
    };
  },
};

function scan(yichus: string, count: number): void {
  const output = runRace(yichus, ["--scan", `${shop} visit ${count}`], 1);
  if (!output.includes(`${count} races: ${count / 2} BROKEN`) || output.includes("not decided"))
    throw new Error(`the scan gave other verdicts:\n${output}`);
}

/** Runs the races of a scan as commands of their own, with the same bound and the same early stop. */
function raceSeparately(yichus: string, count: number): void {
  for (let shelf = 0; shelf < count; shelf += 1) {
    const calls = ["A", "B"].flatMap((name) => ["--call", `${name}: POST /shelf${shelf}`]);
    runRace(yichus, [...calls, "--preemptions", "1", "--first"], shelf % 2);
  }
}

function runRace(yichus: string, flags: readonly string[], expectedStatus: number): string {
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    [yichus, "race", "--setup", `${shop} setup`, "--serve", `${shop} serve`, ...flags],
    // The application connects only to the race's database, and not every machine has bubblewrap.
    {
      cwd: import.meta.dirname,
      env: { ...process.env, YICHUS_RACE_NO_SANDBOX: "1" },
      encoding: "utf8",
    },
  );
  if (status !== expectedStatus) throw new Error(`exit code ${status}:\n${stdout}${stderr}`);
  return stdout;
}
