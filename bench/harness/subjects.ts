import { failure, type Result, success } from "@receipts/formats/result.ts";
import { type BenchmarkSubject, benchmarkSubjects } from "@receipts/formats/site/benchmark.ts";
import type { BenchmarkDefinition } from "./definition.ts";

/**
 * The loader for each subject, which is an area of the project such as `ledger`. Benchmarks are imported on demand,
 * because a process that measures one subject does not need the others.
 */
const loaders: Readonly<
  Record<BenchmarkSubject, () => Promise<{ readonly benchmarks: readonly BenchmarkDefinition[] }>>
> = {
  language: () => import("../language/benchmarks.ts"),
  admission: () => import("../admission/benchmarks.ts"),
  interleaving: () => import("../interleaving/benchmarks.ts"),
  ledger: () => import("../ledger/benchmarks.ts"),
  manifest: () => import("../manifest/benchmarks.ts"),
  site: () => import("../site/benchmarks.ts"),
};

export async function loadBenchmarks(
  subject: BenchmarkSubject,
): Promise<readonly BenchmarkDefinition[]> {
  return (await loaders[subject]()).benchmarks;
}

/** A subject and its selected benchmarks. */
export type SubjectSelection = {
  readonly subject: BenchmarkSubject;
  readonly benchmarks: readonly BenchmarkDefinition[];
};

/**
 * Returns the benchmarks that the names select, in the order of the subjects, or an error message for an unknown name.
 * A name is a subject, or one benchmark such as `admission/batch`. An empty list selects everything.
 */
export async function selectBenchmarks(
  names: readonly string[],
): Promise<Result<readonly SubjectSelection[], string>> {
  const subjectNames = names.map((name) => name.split("/")[0]);
  const loadedSubjects = await loadSubjects(
    benchmarkSubjects.filter((subject) => names.length === 0 || subjectNames.includes(subject)),
  );
  const unknownName = names.find((name) => !listNames(loadedSubjects).includes(name));
  if (unknownName !== undefined) {
    const availableNames = listNames(await loadSubjects(benchmarkSubjects));
    return failure(
      `unknown subject "${unknownName}". Available subjects: ${availableNames.join(" ")}`,
    );
  }
  const isSelected = (subject: string, benchmarkName: string) =>
    names.length === 0 || names.includes(subject) || names.includes(`${subject}/${benchmarkName}`);
  const selection = loadedSubjects
    .map(({ subject, benchmarks }) => ({
      subject,
      benchmarks: benchmarks.filter(({ name }) => isSelected(subject, name)),
    }))
    .filter(({ benchmarks }) => benchmarks.length > 0);
  return success(selection);
}

function loadSubjects(subjects: readonly BenchmarkSubject[]): Promise<readonly SubjectSelection[]> {
  return Promise.all(
    subjects.map(async (subject) => ({ subject, benchmarks: await loadBenchmarks(subject) })),
  );
}

function listNames(selections: readonly SubjectSelection[]): readonly string[] {
  return selections.flatMap(({ subject, benchmarks }) => [
    subject,
    ...benchmarks.map(({ name }) => `${subject}/${name}`),
  ]);
}
