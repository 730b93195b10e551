import { existsSync } from "node:fs";
import { availableParallelism } from "node:os";
import path from "node:path";
import { defineConfig, type TestProjectInlineConfiguration } from "vitest/config";
import { BaseSequencer, type TestSpecification } from "vitest/node";
import { forShortTests } from "./tests/support/v8-flags.ts";

/** The files that take longest, the longest first. */
const longest = [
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
  "engine/observing/observed-runs.test.ts",
  "solver/race/engine.test.ts",
  "tests/site/faults.test.ts",
  "tests/site/races.test.ts",
  "tests/site/rerun.test.ts",
  "solver/bosatsu/conformance.test.ts",
  "tests/site/take-home.test.ts",
  "tests/faults/faults.test.ts",
  "tests/deploy/action.test.ts",
  "tests/fuzz/fuzz.test.ts",
  "bench/bench.test.ts",
  "scripts/servers/left-behind.test.ts",
  "solver/race/race-task.test.ts",
  "tests/programs/schedules.test.ts",
];

/** Slow tests of rarely changed paths. `npm test` skips these files unless `TEST_ALL` is set or they are named. */
const nightly = [
  "tests/clients/more-applications.test.ts",
  "tests/clients/orms.test.ts",
  "tests/deploy/author.test.ts",
  "tests/packages/application-quick-starts.test.ts",
  "tests/packages/from-git.test.ts",
  "tests/site/faults.test.ts",
  "tests/site/firefox.test.ts",
  "tests/site/zoom.test.ts",
];
const leftOut = process.env["TEST_WITHOUT_NIGHTLY"] === "1" ? nightly : [];

const gone = [...longest, ...nightly].filter(
  (name) => !existsSync(path.join(import.meta.dirname, name)),
);
if (gone.length > 0) throw new Error(`vitest.config.ts: no such test: ${gone.join(", ")}`);

/**
 * Begins with the files that take longest: one that starts last keeps one core busy and the others
 * waiting. A runner that has not seen them before would go by the size of a file.
 */
class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const place = ({ moduleId }: TestSpecification) => {
      const at = longest.findIndex((name) => moduleId.endsWith(`/${name}`));
      return at === -1 ? longest.length : at;
    };
    return (await super.sort(files)).sort((left, right) => place(left) - place(right));
  }
}

/**
 * Milliseconds: only what hangs may reach it. A test on a busy machine takes ten times as long as on a quiet
 * one, so that no test has a shorter limit of its own.
 */
const patience = 600_000;

/** Files that replace a module, which takes Vite. */
const throughVite = ["solver/bosatsu/package-interface.test.ts"];

// Everything runs in Node; browser tests drive real browsers by themselves. Files share one process for each
// core, so a test puts back what it changes of its process. Node loads the sources itself, as it does for
// users: Vite makes each import a getter, which slows the solver down.
export default defineConfig({
  test: {
    environment: "node",
    execArgv: [
      ...forShortTests,
      // A heap with room is seldom collected whole.
      "--min-semi-space-size=32",
      "--initial-old-space-size=512",
      "--external-memory-accounted-in-global-limit",
      "--no-memory-reducer",
      "--import=./tests/support/with-empty-cluster.ts",
    ],
    setupFiles: ["tests/support/fixed-seed.ts"],
    isolate: false,
    testTimeout: patience,
    hookTimeout: patience,
    expect: { poll: { timeout: patience / 5 } },
    maxWorkers: availableParallelism(),
    sequence: { sequencer: LongestFirst },
    // `scripts/test.ts` runs the first two beside the build, so they may not read what it writes.
    projects: [
      inNode("programs", "{ledger,lib,solver}"),
      { extends: true, test: { name: "vite", include: throughVite } },
      inNode("others", "{bench,engine,integrations,scripts,site,tests}"),
    ],
  },
});

/** Returns a project of the tests in these folders, which Node loads itself. */
function inNode(name: string, folders: string): TestProjectInlineConfiguration {
  return {
    extends: true,
    test: {
      name,
      include: [`${folders}/**/*.test.ts`],
      exclude: ["**/node_modules/**", ...throughVite, ...leftOut],
      experimental: { viteModuleRunner: false, nodeLoader: false },
    },
  };
}
