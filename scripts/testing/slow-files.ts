import path from "node:path";
import { BaseSequencer, type TestSpecification } from "vitest/node";
import { root } from "../common/paths.ts";

/** The test files that start first after `earlyDirectories`. Take them from the "Slowest files" that a full run prints. */
export const slowFiles: readonly string[] = [
  "tests/packages/init-site.test.ts",
  "tests/release/yichus-results.test.ts",
  "tests/release/projects.test.ts",
  "tests/release/ledgers.test.ts",
  "tests/release/project-pages.test.ts",
  "tests/packages/astro-development.test.ts",
  "tests/site/audit-page.test.ts",
  "tests/clients/mirror-adapters.test.ts",
  "tests/deploy/author.test.ts",
  // These files are small, so Vitest would start them last.
  "tests/programs/ledger-races.e2e.test.ts",
  "tests/programs/manifest-runs.e2e.test.ts",
];

/**
 * The directories whose tests start many processes, and need little memory. They run while the workers are still small.
 * Node forks to start a process, which takes many times as long once a worker holds packages, pages or embedded databases.
 */
const earlyDirectories = ["engine/", "race/", "solver/"];

/**
 * Starts the slow files early, so that no core is idle while one of them ends the run. In a fresh clone, Vitest knows no
 * durations, and would order the files by size.
 */
export class SlowFirstSequencer extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    // Vitest replaces a worker whenever the project changes, so each project's files stay together.
    const projects = Map.groupBy(await super.sort(files), ({ project }) => project.name);
    return [...projects.values()].flatMap((group) =>
      group.toSorted((a, b) => getRank(a) - getRank(b)),
    );
  }
}

function getRank({ moduleId }: TestSpecification): number {
  const file = path.relative(root, moduleId);
  if (earlyDirectories.some((directory) => file.startsWith(directory))) return -1;
  const index = slowFiles.indexOf(file);
  return index < 0 ? slowFiles.length : index;
}
