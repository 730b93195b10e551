import path from "node:path";
import { BaseSequencer, type TestSpecification } from "vitest/node";
import { root } from "../common/paths.ts";

/** The test files that start first. Take them from the "Slowest files" that a full run prints. */
export const slowFiles: readonly string[] = [
  "tests/packages/init-site.test.ts",
  "tests/deploy/author.site.test.ts",
  "race/front-ends/scan/responses.e2e.test.ts",
  "race/front-ends/scan/keep-findings.e2e.test.ts",
  "tests/packages/package-managers.test.ts",
  "tests/packages/astro-versions.test.ts",
  "tests/packages/application-quick-starts.test.ts",
  "tests/packages/receipts-recipes.test.ts",
  "tests/clients/applications.test.ts",
  "race/drivers/default-rule.e2e.test.ts",
];

/**
 * Starts the slow files first, so that no core is idle while one of them ends the run. In a fresh clone, Vitest knows no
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
  const index = slowFiles.indexOf(path.relative(root, moduleId));
  return index < 0 ? slowFiles.length : index;
}
