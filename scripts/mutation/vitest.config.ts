import path from "node:path";
import { defineConfig } from "vitest/config";
import { BaseSequencer, type TestSpecification } from "vitest/node";
import { loadTarget } from "./targets.ts";

// Stryker loads this file in its sandbox, a copy of the repository, to run the tests of one target.

const { tests, skipped } = loadTarget(process.env["MUTATION_TARGET"] ?? "");

class ListedOrderSequencer extends BaseSequencer {
  override async sort(specifications: TestSpecification[]): Promise<TestSpecification[]> {
    const getPosition = ({ moduleId }: TestSpecification) =>
      tests.indexOf(path.relative(process.cwd(), moduleId));
    return specifications.sort((a, b) => getPosition(a) - getPosition(b));
  }
}

// biome-ignore lint/style/noDefaultExport: the runner asks for it.
export default defineConfig({
  test: {
    include: [...tests],
    env: { MUTATION_SKIPPED: JSON.stringify(skipped) },
    execArgv: ["--import=./tests/support/with-empty-cluster.ts"],
    setupFiles: ["scripts/mutation/setup.ts"],
    experimental: { viteModuleRunner: false, nodeLoader: false },
    isolate: false,
    sequence: { sequencer: ListedOrderSequencer },
    // Stryker has its own timeout. A timeout here would count as a killed mutant.
    testTimeout: 0,
    hookTimeout: 0,
  },
});
