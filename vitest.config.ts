import { existsSync } from "node:fs";
import { availableParallelism } from "node:os";
import path from "node:path";
import { defineConfig, type TestProjectInlineConfiguration } from "vitest/config";
import { BaseSequencer, type TestSpecification } from "vitest/node";
import { type TestProject, testProjects } from "./scripts/test-projects.ts";
import { testV8Flags } from "./tests/support/v8-flags.ts";

/** The slowest test files of each project, slowest first. */
const slowestFiles = [
  "engine/runs/discovery/real-results.test.ts",
  "engine/runs/discovery/observed-runs.test.ts",
  "tests/site/take-home.test.ts",
  "tests/site/ledger-live.test.ts",
  "tests/site/pages.test.ts",
  "tests/site/audit-page.test.ts",
  "tests/site/demo.test.ts",
  "tests/site/firefox.test.ts",
  "tests/site/zoom.test.ts",
  "tests/site/interleavings.test.ts",
  "tests/deploy/author.test.ts",
  "tests/repository/repository.test.ts",
  "tests/packages/quick-starts.test.ts",
  "tests/packages/from-git.test.ts",
  "tests/clients/more-applications.test.ts",
  "tests/deploy/first-dev.test.ts",
  "tests/release/share-links.test.ts",
  "tests/deploy/rerun.test.ts",
  "tests/packages/packages.test.ts",
  "tests/packages/astro-example.test.ts",
  "tests/deploy/not-run.test.ts",
  "solver/race/front-ends/applications/application.test.ts",
  "solver/race/front-ends/proxy/proxy.test.ts",
  "solver/race/front-ends/scan/scan.test.ts",
  "solver/race/front-ends/applications/sandbox.test.ts",
  "solver/race/drivers/suggest/suggest.test.ts",
  "solver/race/front-ends/applications/prepare.test.ts",
  "solver/race/scheduler/polling.test.ts",
  "solver/race/search/search.test.ts",
  "solver/race/front-ends/files/race-transactions.test.ts",
  "solver/race/search/reduction.test.ts",
  "solver/race/search/row-reduction.test.ts",
  "solver/race/drivers/replay/replay.test.ts",
  "solver/race/race-task.test.ts",
  "solver/race/drivers/suggest/wrapped-calls.test.ts",
  "solver/race/front-ends/scan/keep-findings.test.ts",
  "ledger/store/postgres.test.ts",
  "solver/postgres/commit/race.test.ts",
  "solver/postgres/faults.test.ts",
  "ledger/store/pglite.test.ts",
  "ledger/commands/program.test.ts",
  "solver/bosatsu/conformance.test.ts",
  "solver/postgres/docs.test.ts",
  "solver/postgres/commit/rules.property.test.ts",
  "lib/postgres/cluster-cache.test.ts",
];

/**
 * Slow tests of code that rarely changes. `npm test` skips these files unless `TEST_ALL` is set or they are named on
 * the command line.
 */
const nightlyFiles = [
  "ledger/delivery/upgrade.test.ts",
  "solver/race/drivers/replay/time-limits.test.ts",
  "tests/clients/applications.test.ts",
  "tests/clients/expect-no-race.test.ts",
  "tests/clients/more-applications.test.ts",
  "tests/clients/orms.test.ts",
  "tests/deploy/author.test.ts",
  "tests/deploy/first-dev.test.ts",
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
 * Without earlier timings, Vitest would sort by file size. A project's files stay together, because a worker serves only
 * one project.
 */
class SlowestFirstSequencer extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const getRank = ({ moduleId }: TestSpecification) => {
      const index = slowestFiles.findIndex((name) => moduleId.endsWith(`/${name}`));
      return index === -1 ? slowestFiles.length : index;
    };
    const getProjectRank = ({ project }: TestSpecification) =>
      testProjects.findIndex(({ name }) => name === project.name);
    return (await super.sort(files)).sort(
      (left, right) =>
        getProjectRank(left) - getProjectRank(right) || getRank(left) - getRank(right),
    );
  }
}

/**
 * Only a test that hangs should reach this timeout. A test takes ten times as long on a busy machine as on an idle
 * one, so no test sets a shorter timeout.
 */
const timeoutMs = 600_000;

/** A larger heap needs fewer full garbage collections. */
const largeHeap = [
  "--min-semi-space-size=32",
  "--initial-old-space-size=512",
  "--external-memory-accounted-in-global-limit",
  "--no-memory-reducer",
];

const smallHeap = ["--max-semi-space-size=8"];

/** A runner of several projects runs the tests that mostly wait last, on more workers. */
const mostlyWaiting = { maxWorkers: 2 * availableParallelism() + 2, sequence: { groupOrder: 1 } };

// Everything runs in Node, and the browser tests drive real browsers themselves. Files share one process per core, so
// a test must restore any process state that it changes. Node loads the sources itself, as it does for users, because
// Vite turns each import into a getter, which slows the solver down.
export default defineConfig({
  test: {
    environment: "node",
    execArgv: [...testV8Flags, "--import=./tests/support/with-empty-cluster.ts"],
    setupFiles: ["tests/support/fixed-seed.ts", "tests/support/share-compile-cache.ts"],
    isolate: false,
    testTimeout: timeoutMs,
    hookTimeout: timeoutMs,
    expect: { poll: { timeout: timeoutMs / 5 } },
    // Tests often wait for a server or a browser, so two more workers keep the cores busy.
    maxWorkers: availableParallelism() + 2,
    sequence: { sequencer: SlowestFirstSequencer },
    projects: testProjects.map(createProject),
  },
});

function createProject(project: TestProject, index: number): TestProjectInlineConfiguration {
  const patterns = testProjects.map(({ files }) => `${files}.test.ts`);
  return {
    extends: true,
    test: {
      name: project.name,
      ...(project.mostlyWaits && mostlyWaiting),
      execArgv: project.heap === "large" ? largeHeap : smallHeap,
      include: patterns.slice(index, index + 1),
      exclude: ["**/node_modules/**", ...patterns.slice(0, index), ...excludedFiles],
      experimental: project.needsVite ? {} : { viteModuleRunner: false, nodeLoader: false },
    },
  };
}
