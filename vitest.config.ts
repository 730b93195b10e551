import { availableParallelism } from "node:os";
import { defineConfig } from "vitest/config";
import { inRoot } from "./scripts/common/paths.ts";
import { SlowFirstSequencer } from "./scripts/testing/slow-files.ts";
import { getTestSet, listTestFiles, testSets } from "./scripts/testing/test-files.ts";

/**
 * Only a test that hangs should reach this timeout. A rebuild of the site takes several minutes, and a short test can
 * take ten times as long on a busy machine as on an idle one, so no test sets a shorter timeout.
 */
const timeoutMs = 1_800_000;

const files = listTestFiles();

// Node loads the sources itself, as it does for users. Only a test that mocks a module needs Vite.
const needsVite = (file: string) => file.endsWith(".vite.test.ts");

// The programs in this directory fail with the rule, so a quick test cannot start PostgreSQL on any machine.
const quickEnv = { POSTGRES_BINDIR: inRoot("tests", "support", "no-postgres") };

// Everything runs in Node, and the browser tests drive real browsers themselves. Files share their worker's process, so
// a test must restore any process state that it changes.
export default defineConfig({
  test: {
    environment: "node",
    execArgv: ["--import=./tests/support/with-empty-cluster.ts"],
    // The tests run commands that would otherwise write to a contributor's own ledger.
    env: { EVENLY_DATABASE: "" },
    setupFiles: ["tests/support/fixed-seed.ts"],
    isolate: false,
    sequence: { sequencer: SlowFirstSequencer },
    testTimeout: timeoutMs,
    hookTimeout: timeoutMs,
    slowTestThreshold: 60_000,
    expect: { poll: { timeout: 120_000 } },
    // Tests often wait for a server or a browser, so one more worker keeps the cores busy.
    maxWorkers: availableParallelism() + 1,
    projects: [
      ...testSets.map((name) => ({
        extends: true as const,
        test: {
          name,
          env: name === "quick" ? quickEnv : {},
          include: files.filter((file) => getTestSet(file) === name && !needsVite(file)),
          experimental: { viteModuleRunner: false, nodeLoader: false },
        },
      })),
      {
        extends: true,
        test: { name: "quick-vite", env: quickEnv, include: files.filter(needsVite) },
      },
    ],
  },
});
