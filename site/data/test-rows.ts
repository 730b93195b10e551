import type { TestsReport } from "@receipts/formats/solver/tests.ts";

/** The test results of one package: its counts, their location in the output, and its suite names. */
export type PackageTestRow = {
  readonly name: string;
  /** A JSON pointer to the package. */
  readonly at: string;
  readonly failed: number;
  /** The names of the second-level suites, or of the top-level suite if there are none. */
  readonly subjects: readonly string[];
};

export function buildTestRows({ packages }: TestsReport): readonly PackageTestRow[] {
  return packages.map(({ package: name, failed, suites }, index) => {
    const inner = suites.filter(({ depth }) => depth === 1);
    const subjects = (inner.length > 0 ? inner : suites).map((suite) => suite.name);
    return { name, at: `/packages/${index}`, failed, subjects };
  });
}
