import type { TestsReport } from "@receipts/formats/solver/tests-report.ts";

/** A table row with the test results of one package. */
export type PackageTestRow = {
  readonly name: string;
  /** The JSON pointer to the package's results in the test report. */
  readonly pointer: string;
  readonly failed: number;
  /** The names of the second-level suites, or of the top-level suite if there are none. */
  readonly suiteNames: readonly string[];
};

export function buildTestRows({ packages }: TestsReport): readonly PackageTestRow[] {
  return packages.map(({ package: name, failed, suites }, index) => {
    const secondLevelSuites = suites.filter(({ depth }) => depth === 1);
    const suiteNames = (secondLevelSuites.length > 0 ? secondLevelSuites : suites).map(
      (suite) => suite.name,
    );
    return { name, pointer: `/packages/${index}`, failed, suiteNames };
  });
}
