import { execFileSync, spawnSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import path from "node:path";
import { findInstallation } from "@receipts/postgres/installations.ts";
import { startServer } from "../../scripts/servers/postgres.ts";
import {
  type BenchmarkDefinition,
  type Measurements,
  MissingRequirementError,
  pairSamples,
} from "../harness/definition.ts";
import { bundleCommand } from "../harness/programs.ts";
import { timeAlternatingWallClock } from "../harness/timing.ts";

/** As on the server of `yichus race`, the data is disposable and there is no background work. */
const settings = {
  synchronous_commit: "off",
  autovacuum: "off",
  wal_level: "minimal",
  max_wal_senders: "0",
  jit: "off",
};

/**
 * Measures the bundled `yichus race` command from its start to its exit, with its own server. An untimed command first
 * fills the caches, as a user's first one does. The baseline is PostgreSQL's `isolationtester` on a running server.
 */
export const isolationTesterBenchmark: BenchmarkDefinition = {
  name: "isolationtester",
  slow: true,
  figures: [
    {
      id: "interleaving/race-doctors",
      unit: "ms",
      better: "less",
      target: { of: "ratio", limit: 0.2 },
    },
  ],
  async measure(rounds): Promise<Measurements> {
    const installation = findInstallation();
    if (installation === undefined) throw new MissingRequirementError("no-server");
    const testerPath = ["lib/pgxs", "lib/postgresql/pgxs"]
      .map((pgxs) =>
        path.join(installation.postgres, "../..", pgxs, "src/test/isolation/isolationtester"),
      )
      .find(existsSync);
    if (testerPath === undefined) throw new MissingRequirementError("no-isolationtester");
    const bundle = await bundleCommand("yichus");
    const getFixturePath = (extension: string) =>
      path.join(import.meta.dirname, `doctors3.${extension}`);
    const server = await startServer(installation, { settings });
    const runYichus = (...flags: readonly string[]) => {
      const { stdout } = spawnSync(
        process.execPath,
        [bundle, "race", getFixturePath("sql"), ...flags],
        {
          encoding: "utf8",
        },
      );
      if (!stdout.includes("BROKEN in 1260 of 1680"))
        throw new Error(`yichus race printed: ${stdout}`);
    };
    const runIsolationTester = () => {
      const output = execFileSync(testerPath, [server.url()], {
        input: readFileSync(getFixturePath("spec")),
        stdio: ["pipe", "pipe", "ignore"],
        env: {},
        encoding: "utf8",
        maxBuffer: Infinity,
      });
      const count = output.match(/^starting permutation/gm)?.length;
      if (count !== 1680) throw new Error(`isolationtester ran ${count} interleavings`);
    };
    try {
      // The title says that about 75 runs are enough.
      runYichus("--runs", "80");
      const [yichusTimes, testerTimes] = await timeAlternatingWallClock(
        [() => runYichus(), runIsolationTester],
        rounds,
      );
      return { figures: { "interleaving/race-doctors": pairSamples(yichusTimes, testerTimes) } };
    } finally {
      await server.stop();
    }
  },
};
