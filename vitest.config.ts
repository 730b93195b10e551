import { existsSync } from "node:fs";
import { availableParallelism } from "node:os";
import path from "node:path";
import { defineConfig, type TestProjectInlineConfiguration } from "vitest/config";
import { BaseSequencer, type TestSpecification } from "vitest/node";
import { testV8Flags } from "./tests/support/v8-flags.ts";

/** The slowest test files, slowest first. */
const slowestFiles = [
  "tests/deploy/author.test.ts",
  "tests/site/pages.test.ts",
  "tests/packages/packages.test.ts",
  "tests/packages/quick-starts.test.ts",
  "tests/repository/repository.test.ts",
  "tests/site/ledger-live.test.ts",
  "tests/site/audit-page.test.ts",
  "tests/site/interleavings.test.ts",
  "tests/site/firefox.test.ts",
  "tests/packages/from-git.test.ts",
  "tests/site/demo.test.ts",
  "tests/clients/applications.test.ts",
  "ledger/store/postgres.test.ts",
  "ledger/simulation.test.ts",
  "tests/site/zoom.test.ts",
  "ledger/commands/program.test.ts",
  "ledger/store/pglite.test.ts",
  "solver/race/race.test.ts",
  "tests/programs/bad-input.test.ts",
  "tests/deploy/rerun.test.ts",
  "engine/receipts.test.ts",
  "engine/runs/discovery/observed-runs.test.ts",
  "solver/race/engine.test.ts",
  "tests/site/authoring-errors.test.ts",
  "tests/site/races.test.ts",
  "tests/site/rerun.test.ts",
  "solver/bosatsu/conformance.test.ts",
  "tests/site/take-home.test.ts",
  "tests/faults/faults.test.ts",
  "tests/deploy/action.test.ts",
  "tests/fuzz/fuzz.test.ts",
  "bench/bench.test.ts",
  "scripts/servers/cleanup-on-signal.test.ts",
  "solver/race/race-task.test.ts",
  "tests/programs/schedules.test.ts",
];

/**
 * Slow tests of code that rarely changes. `npm test` skips these files unless `TEST_ALL` is set or they are named on
 * the command line.
 */
const nightlyFiles = [
  "solver/race/replay/time-limits.test.ts",
  "tests/clients/more-applications.test.ts",
  "tests/clients/orms.test.ts",
  "tests/deploy/author.test.ts",
  "tests/packages/application-quick-starts.test.ts",
  "tests/packages/from-git.test.ts",
  "tests/packages/receipts-recipes.test.ts",
  "tests/site/authoring-errors.test.ts",
  "tests/site/firefox.test.ts",
  "tests/site/zoom.test.ts",
];
const excludedFiles = process.env["TEST_WITHOUT_NIGHTLY"] === "1" ? nightlyFiles : [];

const missingFiles = [...slowestFiles, ...nightlyFiles].filter(
  (name) => !existsSync(path.join(import.meta.dirname, name)),
);
if (missingFiles.length > 0)
  throw new Error(`vitest.config.ts: no such test: ${missingFiles.join(", ")}`);

/**
 * Starts the slowest files first, because a slow file that starts last keeps one core busy while the others are idle.
 * Without earlier timings, Vitest would sort by file size.
 */
class SlowestFirstSequencer extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const getRank = ({ moduleId }: TestSpecification) => {
      const index = slowestFiles.findIndex((name) => moduleId.endsWith(`/${name}`));
      return index === -1 ? slowestFiles.length : index;
    };
    return (await super.sort(files)).sort((left, right) => getRank(left) - getRank(right));
  }
}

/**
 * Only a test that hangs should reach this timeout. A test takes ten times as long on a busy machine as on an idle
 * one, so no test sets a shorter timeout.
 */
const timeoutMs = 600_000;

/** Test files that mock a module, which requires Vite. */
const viteOnlyFiles = ["solver/bosatsu/package-interface.test.ts"];

/** A larger heap needs fewer full garbage collections. */
const largeHeap = [
  "--min-semi-space-size=32",
  "--initial-old-space-size=512",
  "--external-memory-accounted-in-global-limit",
  "--no-memory-reducer",
];

/** For tests that start many processes: each start forks the worker, at a cost that grows with its memory. */
const smallHeap = ["--max-semi-space-size=8"];

// Everything runs in Node, and the browser tests drive real browsers themselves. Files share one process per core, so
// a test must restore any process state that it changes. Node loads the sources itself, as it does for users, because
// Vite turns each import into a getter, which slows the solver down.
export default defineConfig({
  test: {
    environment: "node",
    execArgv: [...testV8Flags, "--import=./tests/support/with-empty-cluster.ts"],
    setupFiles: ["tests/support/fixed-seed.ts"],
    isolate: false,
    testTimeout: timeoutMs,
    hookTimeout: timeoutMs,
    expect: { poll: { timeout: timeoutMs / 5 } },
    maxWorkers: availableParallelism(),
    sequence: { sequencer: SlowestFirstSequencer },
    // `scripts/test.ts` runs the first three projects while the site is being built, so their tests must not read the
    // built site.
    projects: [
      createNodeProject("programs", "{ledger,lib,solver}"),
      { extends: true, test: { name: "vite", include: viteOnlyFiles } },
      createNodeProject("engine", "engine", smallHeap),
      createNodeProject("others", "{bench,integrations,scripts,site,tests}"),
    ],
  },
});

/** Returns a project for the tests in these directories, which Node loads without Vite. */
function createNodeProject(
  name: string,
  directories: string,
  heap = largeHeap,
): TestProjectInlineConfiguration {
  return {
    extends: true,
    test: {
      name,
      execArgv: heap,
      include: [`${directories}/**/*.test.ts`],
      exclude: ["**/node_modules/**", ...viteOnlyFiles, ...excludedFiles],
      experimental: { viteModuleRunner: false, nodeLoader: false },
    },
  };
}
