import { failure, type Result, success } from "@receipts/formats/result.ts";
import { type BenchmarkSubject, benchmarkSubjects } from "@receipts/formats/site/benchmark.ts";
import type { BenchmarkDefinition } from "./definition.ts";

/** Imports each subject's benchmarks on demand, because a process that measures one subject needs no other. */
const loaders: Readonly<
  Record<BenchmarkSubject, () => Promise<{ readonly parts: readonly BenchmarkDefinition[] }>>
> = {
  language: () => import("../language/parts.ts"),
  admission: () => import("../admission/parts.ts"),
  interleaving: () => import("../interleaving/parts.ts"),
  ledger: () => import("../ledger/parts.ts"),
  manifest: () => import("../manifest/parts.ts"),
  site: () => import("../site/parts.ts"),
};

export async function loadBenchmarks(
  subject: BenchmarkSubject,
): Promise<readonly BenchmarkDefinition[]> {
  return (await loaders[subject]()).parts;
}

/** A subject and its selected benchmarks. */
export type SubjectSelection = {
  readonly subject: BenchmarkSubject;
  readonly parts: readonly BenchmarkDefinition[];
};

/**
 * Returns the benchmarks that the names select, in the order of the subjects, or an error message for an unknown name.
 * A name is a subject, or one benchmark such as `admission/batch`. An empty list selects everything.
 */
export async function selectBenchmarks(
  names: readonly string[],
): Promise<Result<readonly SubjectSelection[], string>> {
  const subjectNames = names.map((name) => name.split("/")[0]);
  const loadedSubjects = await load(
    benchmarkSubjects.filter((subject) => names.length === 0 || subjectNames.includes(subject)),
  );
  const unknownName = names.find((name) => !listNames(loadedSubjects).includes(name));
  if (unknownName !== undefined) {
    const availableNames = listNames(await load(benchmarkSubjects));
    return failure(
      `unknown subject "${unknownName}". Available subjects: ${availableNames.join(" ")}`,
    );
  }
  const isSelected = (subject: string, benchmarkName: string) =>
    names.length === 0 || names.includes(subject) || names.includes(`${subject}/${benchmarkName}`);
  const selection = loadedSubjects
    .map(({ subject, parts }) => ({
      subject,
      parts: parts.filter(({ name }) => isSelected(subject, name)),
    }))
    .filter(({ parts }) => parts.length > 0);
  return success(selection);
}

function load(subjects: readonly BenchmarkSubject[]): Promise<readonly SubjectSelection[]> {
  return Promise.all(
    subjects.map(async (subject) => ({ subject, parts: await loadBenchmarks(subject) })),
  );
}

function listNames(loaded: readonly SubjectSelection[]): readonly string[] {
  return loaded.flatMap(({ subject, parts }) => [
    subject,
    ...parts.map(({ name }) => `${subject}/${name}`),
  ]);
}
