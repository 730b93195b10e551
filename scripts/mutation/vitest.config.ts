import path from "node:path";
import { defineConfig } from "vitest/config";
import { BaseSequencer, type TestSpecification } from "vitest/node";
import { inRoot, root } from "../common/paths.ts";
import { loadTarget } from "./targets.ts";

// Runs the tests of one target on its instrumented files. try-mutants.ts activates the mutants.

const { files, tests, skipped } = loadTarget(process.env["MUTATION_TARGET"] ?? "");

class ListedOrderSequencer extends BaseSequencer {
  override async sort(specifications: TestSpecification[]): Promise<TestSpecification[]> {
    const getPosition = ({ moduleId }: TestSpecification) =>
      tests.indexOf(path.relative(root, moduleId));
    return specifications.sort((a, b) => getPosition(a) - getPosition(b));
  }
}

// biome-ignore lint/style/noDefaultExport: the runner asks for it.
export default defineConfig({
  root,
  plugins: [
    {
      name: "instrument",
      enforce: "pre",
      transform: (_, id) => files.get(path.relative(root, id))?.text,
    },
  ],
  test: {
    include: [...tests],
    env: { MUTATION_SKIPPED: JSON.stringify(skipped) },
    setupFiles: [inRoot("scripts", "mutation", "try-mutants.ts")],
    environment: "node",
    // Cached modules from an ordinary run are not instrumented.
    fsModuleCache: false,
    fileParallelism: false,
    sequence: { sequencer: ListedOrderSequencer },
    // Infinite loops are detected by counting iterations, so a slow machine must not cause a failure.
    testTimeout: 300_000,
    // All the mutants that a test covers are tried in one hook.
    hookTimeout: 0,
  },
});
